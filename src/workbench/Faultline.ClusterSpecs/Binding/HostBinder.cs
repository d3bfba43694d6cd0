using Faultline.Programs;
using Faultline.Programs.BuiltIn;
using Faultline.Programs.Http;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>Gives the commands of one host their values, their variables and their image.</summary>
internal sealed class HostBinder
{
    private readonly HostSpec _spec;
    private readonly bool _isInstalled;

    /// <param name="spec">The host.</param>
    /// <param name="values">Its placeholders.</param>
    /// <param name="cluster">Its cluster.</param>
    public HostBinder(HostSpec spec, Placeholders values, ClusterBinder cluster)
    {
        (_spec, Values, _isInstalled) = (spec, values, cluster.ScriptFolder is not null);
        var folder = cluster.Spec.Folder;
        if (spec.Image is not { } own)
        {
            var working = Path.GetFullPath(spec.Folder ?? ".", folder);
            Command = new("")
            {
                Folder = spec.Folder is null ? folder : cluster.Origin?.Place.Confine(working) ?? working,
                ScriptFolder = cluster.ScriptFolder,
                Environment = With(cluster.Variables, spec.Environment),
            };
            if (spec.Stub is null && cluster.Trust is not null) Command = cluster.Trust.AddTo(Command);
            return;
        }

        var image = cluster.Images.Get(own, values.Fill(own.Name), spec.Name!);
        Command = new("")
        {
            Image = image,
            User = own.User is null ? null : values.Fill(own.User),
            Mounts =
            [
                .. MountBinder.Bind(own, values, folder, cluster.Origin?.Place),
                .. from one in own.Shared
                   from path in cluster.Images.Get(one.Image, one.Image.Name.Text, one.Owner).Volumes
                   select new Mount(MountKind.Volume, SharedImage.NameOf(one.Owner, path), path),
            ],
            Folder = own.Folder ?? image.WorkingDir,
            Environment = (image with { Env = With(image.Env, spec.Environment) }).Variables,
        };
        Command = cluster.Trust?.AddTo(Command, own.Features.HasFlag(ContainerFeatures.ReadOnly)) ?? Command;
    }

    /// <summary>Gets its placeholders.</summary>
    public Placeholders Values { get; }

    /// <summary>Gets what each command on the host begins with: all but its words.</summary>
    public ProgramOptions Command { get; }

    /// <summary>Gets all its programs.</summary>
    /// <param name="name">The name of the host; null for its number.</param>
    public ProgramOptions Programs(string? name)
    {
        ProgramOptions[] programs = [.. _spec.Programs.Select(Bind)];
        return programs[0] with
        {
            HostName = _spec.HostName ?? name,
            Processors = _spec.Processors,
            Files = [.. _spec.Files.Select(file => (file.Name, Values.Fill(file.Text)))],
            Limits = _spec.Limits,
            Beside = programs[1..],
            Setup = Bind(_spec.Setup),
            Join = Bind(_spec.Join),
            Leave = Bind(_spec.Leave),
            Actions = [.. _spec.Actions.Select(action => (action.Name, Bind(action.Command)!))],
            LeaderText = _spec.Leader is (ProbeKind.Output, var text) ? Values.Fill(text) : null,
            LeaderCommand = _spec.Leader is (ProbeKind.Command, var line) ? Bind(new CommandSpec([line], true)) : null,
        };
    }

    /// <summary>Gets how it is supervised.</summary>
    public ContainerOptions Policy()
    {
        var health = _spec.Health is { } check ? ImageDefaults.HealthOf(check, Values, Command) : null;
        var probes = _spec.Programs.Select(static program => program.Ready?.Kind).ToList();
        return _spec.Policy with
        {
            HealthCheck = health,
            Needed = _spec.Policy.Needed == ContainerState.Completed ? ContainerState.Completed
                : probes is [ProbeKind.Started] ? ContainerState.Started
                : probes[^1] is not null ? ContainerState.Ready
                : health is not null ? ContainerState.Healthy
                : _spec.Policy.Needed,
            PostStart =
            [
                .. _spec.PostStart.Select(hook => Values.Fill(hook.Command, Command with
                {
                    Environment = With(Command.Environment, hook.Environment),
                    Folder = hook.Folder ?? Command.Folder,
                    User = hook.User ?? Command.User,
                })),
            ],
            StopSignal = _spec.Position.At(() => ImageDefaults.SignalOf(_spec.StopSignal, Command.Image)),
        };
    }

    /// <summary>Gets the command with which its built-in client reads after the run.</summary>
    public ProgramOptions Reader(IEnumerable<ReadTarget> targets)
    {
        var client = _spec.Programs[0].Client!;
        var reads = targets.Select(static target => (target.Request, target.IsOptional));
        return BuiltIn(Start([]), new FinalReader([.. reads], client.Object.Model == "set", client.Timeout));
    }

    /// <summary>Gets a command of the host; null for none.</summary>
    public ProgramOptions? Bind(CommandSpec? command) => command is null ? null : Values.Fill(command, Start([]));

    private ProgramOptions Bind(ProgramSpec program)
    {
        var start = Start(program.Environment);
        if (_spec.Stub is { } stub) return start with { Name = stub.Host, BuiltIn = stub };

        // Its host shows the files that the words of its programs name.
        var main = program.Client is { } client && ClientBinder.Bind(client, Values) is var own
            ? BuiltIn(start, own) with { Arguments = [.. own.Change.Words, .. own.Read.Words] }
            : AsMain(program.Position, program.Command, start);
        main = main with
        {
            Restart = program.Restart,
            Later = program.Later is { } later ? AsMain(program.Position, later, start) : null,
        };
        return program.Ready switch
        {
            (ProbeKind.Port, var text) => Parsers.Whole(1, ushort.MaxValue)(Values.Fill(text), out var port)
                ? main with { ReadyPort = port }
                : throw text.Position.Error($"ready cannot be \"port {text.Text}\": write a port such as `port 8080`"),
            (ProbeKind.Url, var url) => main with
            {
                ReadyCommand = BuiltIn(start, new ReadyCheck(HttpRequest.UrlOf(Values.Fill(url))
                    ?? throw url.Position.Error(
                        $"ready cannot be \"{url.Text}\": write a URL such as http://localhost:8080"))),
            },
            (ProbeKind.Output, var text) => main with { ReadyText = Values.Fill(text) },
            (ProbeKind.Command, var line) =>
                main with { ReadyCommand = Values.Fill(new([line], IsLine: true), start) },
            (ProbeKind.SetUpMessage, _) => main with { IsReadyAtSetup = true },
            _ => main,
        };
    }

    /// <summary>Puts a command behind the entrypoint of the image. Without a command, it gets the image's.</summary>
    private ProgramOptions AsMain(Position position, CommandSpec? command, ProgramOptions start)
    {
        var own = command is { Words: [_, ..] } ? Values.Fill(command, start) : null;
        if (start.Image is not { } image) return own!;
        string[]? words = command is null ? null : own is null ? [] : [own.Name, .. own.Arguments];
        var entrypoint = _spec.Image!.Entrypoint?.Select(Values.Fill).ToList();
        var whole = position.At(() => image.Run(words, entrypoint));
        return (own ?? start) with { Name = whole.Name, Arguments = whole.Arguments, Features = _spec.Image.Features };
    }

    /// <summary>A program that buffers the lines of a history mixes up their order.</summary>
    private ProgramOptions Start(IReadOnlyList<(string, Template?)> own)
    {
        var variables = With(Command.Environment, own);
        variables.TryAdd("PYTHONUNBUFFERED", "1");
        return Command with { Environment = variables };
    }

    private static ProgramOptions BuiltIn(ProgramOptions start, BuiltInProgram program) =>
        start with { Name = "faultline", BuiltIn = program };

    private Dictionary<string, string> With(
        IReadOnlyDictionary<string, string> inherited, IReadOnlyList<(string, Template?)> own)
    {
        var variables = inherited.ToDictionary();
        foreach (var (name, value) in own)
        {
            if (value is null) variables.Remove(name);
            else variables[name] = Values.Fill(value);
        }

        var written = variables.IntersectBy(own.Select(static one => one.Item1), static one => one.Key);
        if (!_isInstalled) Mask.Values.AddSecretsIn(written, isLiteral: true);
        return variables;
    }
}
