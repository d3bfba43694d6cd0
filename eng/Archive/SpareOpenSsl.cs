using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Faultline.Archive;

/// <summary>
/// .NET aborts at its first hash if the machine has no OpenSSL, which a minimal Debian 12 does not. The archive has a
/// copy for such machines. Others use their own, which gets their security updates.
/// </summary>
internal static class SpareOpenSsl
{
    /// <summary>Loads the copy if it is needed. .NET then finds it by its name.</summary>
    [ModuleInitializer]
    internal static void Load()
    {
        var folder = Path.GetFullPath("../../../../openssl", RuntimeEnvironment.GetRuntimeDirectory());
        if (!Directory.Exists(folder) || NativeLibrary.TryLoad("libssl.so.3", out _)
            || NativeLibrary.TryLoad("libssl.so.1.1", out _))
            return;
        if (NativeLibrary.TryLoad(Path.Combine(folder, "libcrypto.so.3"), out _))
            NativeLibrary.TryLoad(Path.Combine(folder, "libssl.so.3"), out _);
    }
}
