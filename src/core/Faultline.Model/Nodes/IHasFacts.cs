namespace Faultline.Model.Nodes;

/// <summary>A node that says what it knows in the words of its protocol. <c>faultline web</c> shows this above its fields.</summary>
public interface IHasFacts
{
    /// <summary>Lists the few things that matter most, such as <c>("Promised ballot", "3.n2")</c>. It must change nothing.</summary>
    /// <param name="clock">The node's own clock.</param>
    /// <returns>The name and the value of each.</returns>
    IEnumerable<(string Name, string Value)> Facts(LocalClock clock);
}
