namespace Faultline.Programs.Sandboxes;

/// <summary>The calls with which a <see cref="Launcher"/> puts the files of a sandbox together.</summary>
internal static class LauncherFiles
{
    public static void WriteFile(this Launcher launcher, string path, string content)
    {
        const int create = O_WRONLY | O_CREAT | O_TRUNC;
        var bytes = Tracing.PathText.BytesOf(content);
        var file = launcher.Call(SystemCall.openat, AT_FDCWD, launcher.Text(path), create, 0b110_100_100);
        var result = launcher.Call(SystemCall.write, file, launcher.Put<byte>(bytes), bytes.Length);
        Launcher.Check(result, $"{path} cannot be written");
        launcher.Call(SystemCall.close, file);
    }

    /// <summary>Makes all changes durable on the file system of a folder.</summary>
    public static void Sync(this Launcher launcher, string folder)
    {
        var file = launcher.Call(SystemCall.openat, AT_FDCWD, launcher.Text(folder), O_RDONLY);
        launcher.Call(SystemCall.syncfs, file);
        launcher.Call(SystemCall.close, file);
    }

    public static void MakeFolder(this Launcher launcher, string path, int mode = 0b111_101_101) =>
        launcher.Call(SystemCall.mkdirat, AT_FDCWD, launcher.Text(path), mode);

    /// <summary>Creates a folder and those above it, as far as that is possible.</summary>
    public static void MakeFolders(this Launcher launcher, string path)
    {
        var names = path.Split('/');
        for (var count = 2; count <= names.Length; count++) launcher.MakeFolder(string.Join('/', names[..count]));
    }

    public static void MakeLink(this Launcher launcher, string path, string target) =>
        launcher.Call(SystemCall.symlinkat, launcher.Text(target), AT_FDCWD, launcher.Text(path));

    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public static void Mount(
        this Launcher launcher, string place, string? source, string? type, int flags, string? options) =>
        CheckPermission(launcher.TryMount(place, source, type, flags, options));

    /// <returns>0, or a negative error number.</returns>
    public static long TryMount(
        this Launcher launcher, string place, string? source, string? type, int flags, string? options) =>
        launcher.Call(
            SystemCall.mount, launcher.Text(source ?? "none"), launcher.Text(place), launcher.Text(type), flags,
            launcher.Text(options));

    /// <summary>Mounts a folder so that its changes go to another one, which is made.</summary>
    /// <returns>0, or a negative error number.</returns>
    public static long TryLayer(this Launcher launcher, string place, string lower, string layer)
    {
        foreach (var folder in (string[])[layer, layer + "/changes", layer + "/work"]) launcher.MakeFolder(folder);

        // Without xino, a folder has one number in its listing and another in its state. Reading leaves no trace.
        var options = $"lowerdir={lower},upperdir={layer}/changes,workdir={layer}/work,userxattr,xino=on";
        return launcher.TryMount(place, "overlay", "overlay", MS_NOATIME, options);
    }

    /// <summary>Lets programs read what is mounted at a place, and perhaps below it, but not write.</summary>
    public static void Protect(this Launcher launcher, string place, bool isRecursive = true)
    {
        var readOnly = launcher.Put<long>(MOUNT_ATTR_RDONLY, 0, 0, 0);
        var result = launcher.Call(
            SystemCall.mount_setattr, AT_FDCWD, launcher.Text(place), isRecursive ? AT_RECURSIVE : 0, readOnly,
            4 * sizeof(long));

        // Before Linux 5.12, each mount must be changed by itself.
        if (result < 0) result = launcher.TryMount(place, null, null, MS_BIND | MS_REMOUNT | MS_RDONLY, null);
        Launcher.Check(result, $"{place} cannot be protected");
    }

    public static void CheckPermission(long result) =>
        Launcher.Check(result, "this machine allows no namespaces, mounts or fixed addresses");
}
