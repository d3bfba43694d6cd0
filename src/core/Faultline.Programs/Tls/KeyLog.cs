using System.Buffers;

namespace Faultline.Programs.Tls;

/// <summary>Asks test commands for the secrets of their TLS connections, as Wireshark does.</summary>
internal sealed class KeyLog
{
    /// <summary>The file to which they write. It is on no disk: <see cref="KeyLogFile"/> takes its lines.</summary>
    public const string Path = "/dev/shm/faultline-tls-keys";

    public const string Variable = "SSLKEYLOGFILE";

    private const string NodeVariable = "NODE_OPTIONS", NodeOption = "--tls-keylog";

    /// <summary>What takes the label and the secret of each line, by the client's random number.</summary>
    private readonly Dictionary<string, Action<string, byte[]>> _readers = [];

    /// <summary>Gets the hosts whose programs are asked.</summary>
    public HashSet<NodeId> Asked { get; } = [];

    /// <summary>Adds the variables that name the file, unless the program has a key log of its own.</summary>
    public ProgramOptions WithVariables(NodeId host, ProgramOptions program)
    {
        if (!Asked.Contains(host)) return program;
        var variables = program.Environment.ToDictionary();
        variables.TryAdd(Variable, Path);
        var options = variables.GetValueOrDefault(NodeVariable, "");
        variables[NodeVariable] = $"{NodeOption}={Path} {options}".TrimEnd();
        return program with { Environment = variables };
    }

    public void Watch(byte[] clientRandom, Action<string, byte[]> reader) =>
        _readers[Convert.ToHexString(clientRandom)] = reader;

    public void Forget(byte[] clientRandom) => _readers.Remove(Convert.ToHexString(clientRandom));

    /// <summary>Takes a line, and ignores it unless it has a secret of a watched connection.</summary>
    public void Add(string line)
    {
        if (line.Trim().Split(' ') is not [var label, var random, [_, ..] digits]) return;
        if (!_readers.TryGetValue(random.ToUpperInvariant(), out var reader)) return;
        var secret = new byte[digits.Length / 2];
        if (Convert.FromHexString(digits, secret, out _, out _) == OperationStatus.Done) reader(label, secret);
    }
}
