namespace Faultline.Programs.Sandboxes;

/// <summary>The capabilities that a process believes to have, with one bit for each (<c>capabilities(7)</c>).</summary>
/// <remarks>Its real ones never change. They depend on the sandbox, and on the user who runs Faultline.</remarks>
internal sealed record Capabilities
{
    /// <summary>Those of root: for files, users, processes and ports. None reaches beyond a sandbox.</summary>
    public const ulong OfRoot = (1UL << CAP_CHOWN) | (1UL << CAP_DAC_OVERRIDE) | (1UL << CAP_FOWNER)
        | (1UL << CAP_FSETID) | (1UL << CAP_KILL) | (1UL << CAP_SETGID) | (1UL << CAP_SETUID) | (1UL << CAP_SETPCAP)
        | (1UL << CAP_NET_BIND_SERVICE) | (1UL << CAP_NET_RAW) | (1UL << CAP_IPC_LOCK) | (1UL << CAP_SYS_CHROOT)
        | (1UL << CAP_AUDIT_WRITE) | (1UL << CAP_SETFCAP);

    public ulong Effective { get; init; }

    public ulong Permitted { get; init; }

    public ulong Inheritable { get; init; }

    public ulong Ambient { get; init; }

    public ulong Bounding { get; init; } = OfRoot;

    public int SecureBits { get; init; }

    /// <summary>Gets whether the file of a program can give it no privileges.</summary>
    public bool NoNewPrivileges { get; init; }

    public bool Has(int capability) => (Effective & (1UL << capability)) != 0;

    /// <summary>Gets them after a change of the process's users.</summary>
    public Capabilities AfterSwitch(Identity.Ids before, Identity.Ids after)
    {
        if ((SecureBits & SECBIT_NO_SETUID_FIXUP) != 0) return this;
        var next = this;
        if (before.All.Contains(0) && !after.All.Contains(0))
        {
            next = next with { Ambient = 0 };
            if ((SecureBits & SECBIT_KEEP_CAPS) == 0) next = next with { Permitted = 0, Effective = 0 };
        }

        if ((before.Effective == 0) == (after.Effective == 0)) return next;
        return next with { Effective = after.Effective == 0 ? next.Permitted : 0 };
    }

    /// <summary>Gets them after the start of a program.</summary>
    /// <param name="users">The users with which it starts.</param>
    /// <param name="file">What its file grants.</param>
    public Capabilities AfterExec(Identity.Ids users, ProgramPrivileges file)
    {
        var isRoot = (SecureBits & SECBIT_NOROOT) == 0 && (users.Real == 0 || users.Effective == 0);
        var ambient = file == default ? Ambient : 0;
        var granted = isRoot ? Bounding | Inheritable : (Bounding & file.Permitted) | (Inheritable & file.Inheritable);
        var permitted = ambient | (NoNewPrivileges ? granted & Permitted : granted);
        return this with
        {
            Ambient = ambient,
            Permitted = permitted,
            Effective = file.IsEffective || (isRoot && users.Effective == 0) ? permitted : ambient,
            SecureBits = SecureBits & ~SECBIT_KEEP_CAPS,
        };
    }
}
