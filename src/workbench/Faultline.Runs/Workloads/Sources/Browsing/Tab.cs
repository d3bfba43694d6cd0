namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>The page of a walk. It takes each action, and shows the result to those that learn from it.</summary>
internal sealed class Tab(Gateway gateway, Chooser chooser, Lifeline lifeline)
{
    private const int ManyWindows = 20;

    /// <summary>Gets or sets the browser; null before its start and after its crash.</summary>
    public Browser? Browser { get; set; }

    public PageView View { get; private set; } = new("", []);

    /// <summary>Gets the actions, each with its page and its writes.</summary>
    public List<string> Actions { get; } = [];

    /// <summary>Gets what has gone wrong, each as a clause.</summary>
    public List<string> Troubles { get; } = [];

    /// <summary>Gets or sets the control that was clicked last; null for none.</summary>
    public Control? LastControl { get; set; }

    /// <summary>Gets the place of the page for a note.</summary>
    public string Quoted => $"`{Printable.Line(View.Place)}`";

    public void Note(string trouble)
    {
        if (!Troubles.Contains(trouble)) Troubles.Add(trouble);
    }

    public void Click(Control control)
    {
        LastControl = control;
        chooser.NoteClick(control);
        Act($"click {control.Name}", browser => browser.Click(control));
    }

    public void Act(string words, Action<Browser> action)
    {
        var first = gateway.Requests.Count;
        Actions.Add($"{View.Place}: {words}");
        gateway.IsLoading = false;
        action(Browser!);
        Look(first);
        var writes = gateway.WritesSince(first).ConvertAll(static write => write.Outcome);
        if (writes.Count > 0) Actions[^1] += $" ({string.Join(", ", writes.Distinct())})";
    }

    /// <param name="firstRequest">The number of the first request that is new since the last look.</param>
    public void Look(int firstRequest)
    {
        View = Browser!.Look() with { IsPlain = !gateway.PageHasData };
        chooser.See(View);
        lifeline.Learn(gateway.Requests.Skip(firstRequest));
        if (View.Windows > ManyWindows) Note($"the page {Quoted} opens windows without end");
        if (View.UsesWebSocket) Note("the pages send messages over a WebSocket, which are not recorded");
    }
}
