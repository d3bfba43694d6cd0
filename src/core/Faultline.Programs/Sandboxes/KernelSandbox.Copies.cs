using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Programs.Sandboxes;

// What a snapshot needs in order to save this sandbox, and to make it again.
internal sealed partial class KernelSandbox
{
    private const string LastNumberFile = "sys/kernel/ns_last_pid";

    /// <summary>The keeper's descriptor for <see cref="LastNumberFile"/>, while threads are made again.</summary>
    private long _numbering = -1;

    public override IEnumerable<(string Name, FileTree Tree)> Trees
    {
        get
        {
            var mounts = File.ReadLines(_first.Process.ProcessFile("mountinfo"))
                .Select(line => Outside(Root + Regex.Unescape(line.Split(' ')[4]).TrimEnd('/'))).ToHashSet();
            FileTree Tree(string changes, string view) => new(Outside(changes), Outside(Root + view), mounts);
            foreach (var (i, (place, _)) in _places.Index().Where(static one => one.Item.HasLayer))
                yield return ($"the mount {place}", Tree(LayerOf(i) + "/changes", place.TrimEnd('/')));
            if (_places is not [{ Place: "/" }, ..]) yield return ("/", Tree(Root, ""));
            if (Directory.Exists(Outside(Temporary)))
                yield return (FileView.TemporaryFolder, Tree(Temporary, FileView.TemporaryFolder));
            if (Container is null) yield return (FixedPaths.Top, Tree(Root + FixedPaths.Top, FixedPaths.Top));
            yield return (DeviceFolder.Top, Tree(Root + DeviceFolder.Top, DeviceFolder.Top));
            yield return ("/dev/shm", new(Outside(Root + "/dev/shm"), Outside(Root + "/dev/shm")));
        }
    }

    public override IEnumerable<long> SegmentNumbers
    {
        get
        {
            long Ask(int index, int what) =>
                _first.Call(SystemCall.shmctl, index, what, _first.Put(default(SegmentState)));
            return Enumerable.Range(0, (int)Math.Max(0, Ask(0, SHM_INFO) + 1))
                .Select(index => Ask(index, SHM_STAT)).Where(static id => id >= 0);
        }
    }

    /// <remarks>Setting it ends the making of threads.</remarks>
    public override int LastNumber
    {
        get
        {
            var file = _first.Must(SystemCall.openat, AT_FDCWD, _first.Text("/proc/" + LastNumberFile), O_RDONLY);
            var text = _first.Put(0L, 0L);
            _first.Call(SystemCall.read, file, text, sizeof(long));
            _first.Call(SystemCall.close, file);
            return int.Parse(_first.Process.ReadText((ulong)text, 2 * sizeof(long)), CultureInfo.InvariantCulture);
        }

        set
        {
            CountFrom(value);
            _first.Call(SystemCall.close, _numbering);
            _numbering = -1;
        }
    }

    public override string KeeperPath(string outside) => Files.PathOf(outside) is [_, ..] path ? path : "/";

    public override Sandbox Renew(Func<Sandbox> create, Relocation moves)
    {
        var copy = (KernelSandbox)create();
        copy._numbers = _numbers;
        return copy;
    }

    public override Launcher Recreate(int number, Launcher creator, int flags)
    {
        CountFrom((_numbers?.Real(number) ?? number) - 1);
        return creator.Fork(flags);
    }

    /// <remarks>The kernel counts segments, so those before it are made and removed.</remarks>
    public override long Recreate(long number, in SegmentState segment)
    {
        const int maxTries = 4_096;
        for (var tries = 0; tries < maxTries; tries++)
        {
            var id = _first.Must(SystemCall.shmget, segment.Key, segment.Size, IPC_CREAT | IPC_EXCL | segment.Mode);
            _first.Must(SystemCall.shmctl, id, id == number ? IPC_SET : IPC_RMID, _first.Put(segment));
            if (id == number) return id;
        }

        throw new ProgramException("shared memory of System V cannot get its number again");
    }

    private void CountFrom(int last)
    {
        if (_numbering < 0)
        {
            // A clone of the mount lacks the one that protects the kernel's settings.
            var tree = _first.Must(SystemCall.open_tree, AT_FDCWD, _first.Text("/proc"), OPEN_TREE_CLONE);
            _numbering = _first.Must(SystemCall.openat, tree, _first.Text(LastNumberFile), O_WRONLY | O_CLOEXEC);
            _first.Call(SystemCall.close, tree);
        }

        var text = Encoding.ASCII.GetBytes(last.ToString(CultureInfo.InvariantCulture));
        _first.Must(SystemCall.pwrite64, _numbering, _first.Put<byte>(text), text.Length, 0);
    }
}
