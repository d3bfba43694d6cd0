using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>A way into a site: the operations of an API, or the forms of its pages.</summary>
/// <remarks>What works becomes a part of the workload, and of the site's session.</remarks>
internal interface IDoor
{
    /// <summary>Gets the logins and sign-ups that have failed, in order.</summary>
    IReadOnlyList<SentStep> Refusals { get; }

    bool LogIn(Account account);

    /// <summary>Creates an account. It need not have a session then.</summary>
    /// <param name="account">The account.</param>
    /// <param name="isFirstRun">Whether to use the wizard of a new installation, and not the open sign-up.</param>
    bool SignUp(Account account, bool isFirstRun);

    /// <summary>Gets whether a sign-up, a mail or another door has begun a session that this one accepts.</summary>
    bool TakeSession();

    /// <summary>Gets the same door for a user who has no session; null if nothing would show one.</summary>
    IDoor? For(Site other);

    /// <summary>Gets the requests of a login for an account; none if no login is known.</summary>
    List<Step> LoginOf(Account account);
}
