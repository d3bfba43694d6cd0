using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>
/// Gets a session at a site, for all its sources of requests. What opens one door is tried at the others.
/// </summary>
/// <param name="site">The site.</param>
/// <param name="givenLogin">The user's own login there; null for none.</param>
internal sealed class Entrance(Site site, SentStep? givenLogin)
{
    private const string SecondUser = "second";

    private readonly List<ApiDoor> _apis = [];
    private readonly HashSet<(Way, IDoor)> _tried = [];
    private FormDoor? _pages;

    private bool _hasSignedUp;

    /// <summary>The ways to an account. The earlier ones usually give more rights.</summary>
    private enum Way
    {
        OfProject,
        Wizard,
        Default,
        SignUp,
    }

    /// <summary>Gets the account with which the first user has got in; null for none.</summary>
    public Account? Account { get; private set; }

    public bool HasLoggedIn => Account is not null;

    /// <summary>Gets whether a door has stayed closed.</summary>
    public bool IsLockedOut =>
        !HasLoggedIn && (_apis.Exists(static door => door.IsStillClosed()) || _pages is { IsClosed: true });

    private FormDoor Pages => _pages ??= new FormDoor(site);

    private IEnumerable<IDoor> KnownDoors => _pages is null ? _apis : [.. _apis, _pages];

    /// <summary>Opens each API that needs a session, as far as that is possible.</summary>
    public List<ApiDoor> Open(List<Api> apis)
    {
        var doors = apis.ConvertAll(static api => new ApiDoor(api));
        _apis.AddRange(doors);
        doors.ForEach(Open);
        return doors;
    }

    /// <summary>Logs in to the pages, if they need or offer that.</summary>
    /// <returns>The target at which a user then arrives.</returns>
    public string OpenPages()
    {
        if (Pages.IsClosed) Enter(Pages);
        return Pages.Arrival ?? "/";
    }

    /// <summary>Gets a session for another user, by signing up or as an account that the first one creates.</summary>
    public void AddSecondUser()
    {
        if (!HasLoggedIn && site.Guard is null) return;
        var other = site.For(SecondUser);
        foreach (var own in KnownDoors.ToList())
        {
            if (own.For(other) is not { } door) continue;
            if (other.KeepIf(() => SignsUp(door, door))) break;
            if (own is ApiDoor && other.KeepIf(() => SignsUp(own, door))) break;
        }

        // The workload shows how this user sends requests.
        if (other.Guard is { } read)
            site.Explorer.Keep(read.Step with { Name = site.Explorer.NameFor(read.Step.Operation), IsSetup = true });

        bool SignsUp(IDoor creator, IDoor door)
        {
            var account = Accounts.Invent(site.Explorer.Values);
            List<ApiDoor> apis = door is ApiDoor api ? [api] : [];
            apis.ForEach(static closed => CsrfTokens.Take(closed.Api));
            if (!creator.SignUp(account, isFirstRun: false)) return false;
            if (creator == door) MailLinks.Follow(other, account, apis, () => door as FormDoor ?? new(other));
            return (LogsIn(door, account) || (creator == door && door.TakeSession())) && site.IsIntact();
        }
    }

    /// <summary>Says which door has stayed closed and how, if one has.</summary>
    public void NoteGap()
    {
        if (HasLoggedIn) return;
        var denied = _apis.Find(static door => door.IsStillClosed())?.Denied;
        if (denied is not null || _pages is { IsClosed: true })
            site.Explorer.Reach.Gaps.Add(LoginAdvice.For(site, denied, [.. KnownDoors], _hasSignedUp));
    }

    private static bool LogsIn(IDoor door, Account account) => door.LogIn(account)
        || (account.User != account.Email && !account.IsGuessed && door.LogIn(account with { User = account.Email }));

    private void Open(ApiDoor door)
    {
        if (givenLogin is not null) site.Tokens = site.Tokens.With(givenLogin);
        if (door.IsClosed())
        {
            if (givenLogin is null || !door.TakeSessionOf(givenLogin)) Enter(door);
        }
        else if (door.MayHideOperations && !Accounts.Of(site).Any(door.LogIn))
        {
            // The workload will lack these logins, so their cookies must not stay.
            site.Explorer.Undo();
        }
    }

    private void Enter(IDoor target)
    {
        if (Account is not null)
        {
            LogsIn(target, Account);
            return;
        }

        foreach (var way in Enum.GetValues<Way>())
            foreach (var door in DoorsTo(target))
                if (_tried.Add((way, door)) && Enters(way, door, target))
                    return;
    }

    /// <summary>The pages are read only when the APIs have failed.</summary>
    private IEnumerable<IDoor> DoorsTo(IDoor target)
    {
        yield return target;
        foreach (var door in _apis.Where(door => door != target)) yield return door;
        if (target != Pages) yield return Pages;
    }

    private bool Enters(Way way, IDoor door, IDoor target)
    {
        if (way is Way.Wizard or Way.SignUp) return SignsUp(door, target, isFirstRun: way == Way.Wizard);

        var refusals = door.Refusals.Count;
        foreach (var account in way == Way.Default ? Accounts.DefaultsOf(site) : Accounts.Of(site))
        {
            if (!door.LogIn(account)) continue;
            Account = account;
            return door == target || target.TakeSession() || LogsIn(target, account);
        }

        // Failed logins may lock an account, or count against the address.
        if (door.Refusals.Count > refusals) site.Explorer.Undo();
        return way == Way.OfProject && door == target && door is ApiDoor api && Accounts.KeysOf(site).Any(api.UseToken);
    }

    private bool SignsUp(IDoor door, IDoor target, bool isFirstRun)
    {
        var account = Accounts.Invent(site.Explorer.Values);
        if (!door.SignUp(account, isFirstRun)) return false;
        _hasSignedUp = true;
        MailLinks.Follow(site, account, _apis, () => Pages);
        var isIn = LogsIn(door, account) || door.TakeSession();
        if (door != target) isIn = (isIn && target.TakeSession()) || LogsIn(target, account);
        if (isIn) Account = account;
        return isIn;
    }
}
