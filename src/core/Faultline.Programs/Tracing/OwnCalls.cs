using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Tracing;

/// <summary>System calls of this process, with errors as the kernel returns them.</summary>
internal static unsafe class OwnCalls
{
    extension(SafeHandle file)
    {
        /// <summary>Gets the number of its descriptor.</summary>
        public long Number => file.DangerousGetHandle();

        /// <summary>Makes a call with the descriptor, a buffer, and the buffer's length.</summary>
        /// <returns>The result; a negative error number for a failure.</returns>
        public long Transfer(SystemCall call, ReadOnlySpan<byte> buffer, long flags = 0)
        {
            fixed (byte* bytes = buffer) return Try(call, file.Number, (long)bytes, buffer.Length, flags);
        }

        /// <summary>Receives a datagram, and the address of its sender.</summary>
        /// <returns>Its length; a negative error number for a failure.</returns>
        public long ReceiveFrom(Span<byte> buffer, Span<byte> sender)
        {
            var size = sender.Length;
            fixed (byte* bytes = buffer, address = sender)
                return Try(SystemCall.recvfrom, file.Number, (long)bytes, buffer.Length, 0, (long)address, (long)&size);
        }

        /// <summary>Sends a datagram, unless that fails.</summary>
        public void SendTo(ReadOnlySpan<byte> content, ReadOnlySpan<byte> receiver)
        {
            fixed (byte* bytes = content, address = receiver)
                Try(SystemCall.sendto, file.Number, (long)bytes, content.Length, 0, (long)address, receiver.Length);
        }

        /// <summary>Makes an <c>ioctl</c>.</summary>
        /// <returns>The result; a negative error number for a failure.</returns>
        public long Control(int request, ReadOnlySpan<byte> argument)
        {
            fixed (byte* bytes = argument) return Try(SystemCall.ioctl, file.Number, request, (long)bytes);
        }
    }

    /// <returns>The result; a negative error number for a failure.</returns>
    public static long Try(SystemCall call, long a = 0, long b = 0, long c = 0, long d = 0, long e = 0, long f = 0)
    {
        while (true)
        {
            var result = Libc.Call(call, a, b, c, d, e, f);
            var error = Marshal.GetLastSystemError();
            if (result >= 0 || error != EINTR) return result >= 0 ? result : -error;
        }
    }

    /// <summary>Creates the file of a Unix socket at which nothing listens, unless the path exists.</summary>
    public static void MakeSocketFile(string path)
    {
        fixed (byte* name = PathText.BytesOf(path + '\0')) Try(SystemCall.mknodat, AT_FDCWD, (long)name, S_IFSOCK);
    }

    /// <summary>Makes a call that returns a new descriptor.</summary>
    /// <exception cref="ProgramException">It has failed.</exception>
    public static SafeFileHandle Open(SystemCall call, long a = 0, long b = 0, long c = 0)
    {
        var result = Try(call, a, b, c);
        return result >= 0
            ? new SafeFileHandle((nint)result, ownsHandle: true)
            : throw new ProgramException($"{call} fails ({Marshal.GetPInvokeErrorMessage((int)-result)})");
    }
}
