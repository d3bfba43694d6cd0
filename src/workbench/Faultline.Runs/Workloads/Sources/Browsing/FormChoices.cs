using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Decides which fields of a form get which values, and which control sends it.</summary>
internal static class FormChoices
{
    private const int FirstFields = 2, MaxFields = 14, LeastScore = 20;

    /// <summary>Gets the fields to fill in. The first try omits optional ones, which often have a format.</summary>
    public static List<Control> FieldsToFill(IReadOnlyList<Control> form, bool wantsAll)
    {
        var fields = form.Where(static control => control.IsField).ToList();
        var wanted = fields.Where((field, index) => field.IsInvalid || IsDue(field, index)).ToList();
        if (wanted.Count > 0 || wantsAll) return [.. wanted.Take(MaxFields)];

        // A form for an object that exists needs one change.
        var texts = fields.FindAll(static field => IsPlain(field) && !IsEmail(field) && !IsUser(field));
        var changed = texts.Find(static field => SampleValues.IsOwn(field.Value)) ?? texts.Find(IsMain);
        return changed is null ? [] : [changed];

        bool IsDue(Control field, int index) => field.Value is ""
            && (wantsAll || index < FirstFields || field.IsRequired || field.IsPassword || IsMain(field));
    }

    /// <summary>Gets the value of a field that logs in or signs up; null if it is no part of an account.</summary>
    public static string? ValueOf(Control field, IReadOnlyList<Control> form, Account account)
    {
        if (field.IsPassword) return account.Password;
        if (AccountNames.IsOfInfrastructure(field.Hint) && !IsEmail(field)) return null;
        var texts = form.Where(static other => other is { IsField: true, IsPassword: false }).ToList();
        if (IsEmail(field) && (field.Type == "email" || !IsUser(field))) return account.Email;
        return IsUser(field) || texts.Count == 1 || (field == texts[0] && !texts.Exists(IsUser)) ? account.User : null;
    }

    /// <summary>Gets whether a field takes the address or the name of a user.</summary>
    public static bool NamesAccount(Control field) => field.Type == "email" || IsUser(field);

    /// <summary>Makes up a value for a field.</summary>
    /// <param name="field">The field.</param>
    /// <param name="values">Gives the texts.</param>
    /// <param name="format">The format to try if nothing else names one; null for plain text.</param>
    public static string Invent(Control field, SampleValues values, string? format)
    {
        if (field.IsPassword) return SampleValues.Password;
        if (field.Role == ControlRole.File)
            return $"{values.Next()}.{(field.Hint.Contains("image") ? "svg" : SampleFiles.ExtensionFor(field.Hint))}";
        var own = IsPlain(field) ? null : field.Type;
        own ??= IsEmail(field) ? "email" : $"{field.Name} {field.Hint}".Contains("http") ? "url" : null;
        var name = Nouns.WordsOf(field.Name) is { Length: <= 3 } and [.., not ("image" or "avatar")] ? field.Name : "";
        return values.Typical(name, own) ?? values.Typical("", format) ?? values.Next();
    }

    /// <summary>Gets the controls that may send a form, with the most likely first.</summary>
    /// <param name="field">A field of the form.</param>
    /// <param name="before">The page before the form was filled in.</param>
    /// <param name="now">The page afterwards.</param>
    public static IEnumerable<Control> SubmitsOf(Control field, PageView before, PageView now)
    {
        var place = now.Find(field)?.Index ?? field.Index;
        return now.Controls.Where(control => MaySend(control) && ScoreOf(control) >= LeastScore)
            .OrderByDescending(control => ScoreOf(control) - Math.Min(15, Math.Abs(control.Index - place)));

        bool MaySend(Control control) =>
            control is { IsClickable: true, Link: "", Role: ControlRole.Button or ControlRole.Pointer, Name: var name }
            && !ControlNames.IsAvoided(name) && !ControlNames.Leaves(name) && !ControlNames.Removes(name)
            && (control.Dialog is not "" || field.Dialog is "");

        int ScoreOf(Control control)
        {
            var (name, earlier) = (control.Name, before.Find(control));
            var isInForm = field.Form >= 0 && control.Form == field.Form;
            return (isInForm ? 5 : 0) + (isInForm && control.Type == "submit" ? 25 : 0)
                + (earlier is { IsDisabled: true } ? 45 : earlier is null ? 12 : 0) + (control.IsPrimary ? 25 : 0)
                + (ControlNames.Commits(name) ? 40 : ControlNames.MaySubmit(name) ? 22 : 0)
                + (control.Index == place + 1 && control.Role == ControlRole.Button ? 20 : 0);
        }
    }

    private static bool IsPlain(Control field) => field.Type is "text" or "textarea" or "";

    private static bool IsMain(Control field) => ControlNames.IsMain($"{field.Name} {field.Hint}");

    private static bool IsEmail(Control field) => field.Type == "email" || field.Hint.Contains('@')
        || Nouns.WordsOf($"{field.Name} {field.Hint}").Any(static word => word is "email" or "mail");

    private static bool IsUser(Control field) =>
        Nouns.WordsOf($"{field.Name} {field.Hint}").Any(static word => word is "user" or "username" or "login");
}
