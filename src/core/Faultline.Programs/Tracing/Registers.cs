using System.Runtime.InteropServices;

namespace Faultline.Programs.Tracing;

/// <summary>The registers of a stopped thread, in the order of the kernel's <c>user_regs_struct</c> on x64.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct Registers
{
    /// <summary>The number of bytes of the kernel's structure.</summary>
    public const int Size = 27 * sizeof(ulong);

    /// <summary>Where that structure has <see cref="Rax"/>.</summary>
    public const int PlaceOfRax = 10 * sizeof(ulong);

    /// <summary>Where that structure has <see cref="Call"/>.</summary>
    public const int PlaceOfCall = 15 * sizeof(ulong);

    public ulong R15;
    public ulong R14;
    public ulong R13;
    public ulong R12;
    public ulong Rbp;
    public ulong Rbx;
    public ulong R11;
    public ulong R10;
    public ulong R9;
    public ulong R8;
    public ulong Rax;
    public ulong Rcx;
    public ulong Rdx;
    public ulong Rsi;
    public ulong Rdi;

    /// <summary>The number of the system call in which the thread is; -1 keeps the kernel from running or repeating one.</summary>
    public ulong Call;

    public ulong Rip;
    public ulong Cs;
    public ulong Flags;
    public ulong Rsp;
    public ulong Ss;
    public ulong FsBase;
    public ulong GsBase;
    public ulong Ds;
    public ulong Es;
    public ulong Fs;
    public ulong Gs;

    /// <summary>Gets or sets the six arguments of a system call.</summary>
    public CallArguments Arguments
    {
        readonly get
        {
            var arguments = default(CallArguments);
            arguments[0] = Rdi;
            arguments[1] = Rsi;
            arguments[2] = Rdx;
            arguments[3] = R10;
            arguments[4] = R8;
            arguments[5] = R9;
            return arguments;
        }

        set => (Rdi, Rsi, Rdx, R10, R8, R9) = (value[0], value[1], value[2], value[3], value[4], value[5]);
    }

    /// <summary>The places of the registers in this structure, in the order in which instructions number them.</summary>
    private static ReadOnlySpan<byte> Places => [10, 11, 12, 5, 19, 4, 13, 14, 9, 8, 7, 6, 3, 2, 1, 0];

    /// <summary>Sets a register as an instruction does: four bytes clear the rest of it, and two leave it.</summary>
    /// <param name="number">Its number in instructions.</param>
    /// <param name="value">Its lowest bytes.</param>
    public void Set(int number, ReadOnlySpan<byte> value)
    {
        var register = MemoryMarshal.AsBytes(new Span<Registers>(ref this)).Slice(Places[number] * sizeof(ulong), sizeof(ulong));
        if (value.Length == sizeof(uint)) register.Clear();
        value.CopyTo(register);
    }
}

/// <summary>The arguments of a system call.</summary>
[System.Runtime.CompilerServices.InlineArray(6)]
internal struct CallArguments
{
    private ulong _first;

    /// <summary>Gets arguments of which the rest is zero.</summary>
    public static CallArguments Of(ReadOnlySpan<long> values)
    {
        var arguments = default(CallArguments);
        MemoryMarshal.Cast<long, ulong>(values).CopyTo(arguments);
        return arguments;
    }
}
