using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Faultline.Testing.Launching;

/// <summary>The body of a test as another process finds it: by its assembly, its type and its place in the metadata.</summary>
/// <param name="Assembly">The assembly's name.</param>
/// <param name="Type">The full name of the type that has the method.</param>
/// <param name="Token">The method's metadata token.</param>
/// <param name="Module">The id of the assembly's build.</param>
internal sealed record SimulationBody(string Assembly, string Type, int Token, Guid Module)
{
    /// <summary>The number of arguments that <see cref="ToArguments"/> returns.</summary>
    public const int Words = 5;

    /// <summary>The name of the class of the test.</summary>
    public string Class => Type.Split('+')[0];

    /// <summary>Whether it was written in the midst of a method of that class.</summary>
    public bool IsLambda => Type.Contains("+<", StringComparison.Ordinal);

    /// <summary>The folder with the test's program; empty if it is none that another process could run.</summary>
    public string Folder { get; init; } = "";

    /// <summary>The captured variables, serialized by <see cref="CapturedValues"/>; empty if there is no closure.</summary>
    public string Captured { get; private init; } = "";

    /// <summary>The names and values of its captured variables, for people.</summary>
    public IReadOnlyList<string> Values { get; private init; } = [];

    /// <summary>Locates a test's body by its position in the metadata.</summary>
    /// <exception cref="ArgumentException">It has something with it that another process could not have.</exception>
    public static SimulationBody From(Func<Simulation, Task> body)
    {
        const string Cure = "write it as a lambda or a method of a class without type parameters";
        var method = body.Method;
        var type = method.DeclaringType ?? throw new ArgumentException($"the test body was generated at run time: {Cure}", nameof(body));
        if (method.IsGenericMethod || type.IsGenericType)
            throw new ArgumentException($"the test body is generic, which another process cannot run: {Cure}", nameof(body));
        var hasClosure = !method.IsStatic && type.IsDefined(typeof(CompilerGeneratedAttribute));
        if (!method.IsStatic && !hasClosure && !CapturedValues.CanCreate(type))
        {
            throw new ArgumentException(
                $"the test body uses `this`, and {type.Name} has no parameterless constructor: use static members and local variables",
                nameof(body));
        }

        var location = type.Assembly.Location;
        return new SimulationBody(type.Assembly.GetName().Name!, type.FullName!, method.MetadataToken, type.Module.ModuleVersionId)
        {
            Folder = location.Length > 0 ? Path.GetDirectoryName(location)! : AppContext.BaseDirectory,
            Captured = hasClosure ? CapturedValues.Write(body.Target!) : "",
            Values = hasClosure ? CapturedValues.Tell(body.Target!) : [],
        };
    }

    /// <summary>The words from which <see cref="Parse"/> makes it again.</summary>
    public string[] ToArguments() => [Assembly, Type, Token.ToString(CultureInfo.InvariantCulture), Module.ToString(), Captured];

    /// <summary>Parses the result of <see cref="ToArguments"/>.</summary>
    public static SimulationBody Parse(ReadOnlySpan<string> words) =>
        new(words[0], words[1], int.Parse(words[2], CultureInfo.InvariantCulture), Guid.Parse(words[3])) { Captured = words[4] };

    /// <summary>Finds it in this process, each time with new captured variables.</summary>
    /// <exception cref="InvalidOperationException">The assembly is another build.</exception>
    public Func<Simulation, Task> Find()
    {
        var assembly = System.Reflection.Assembly.Load(new AssemblyName(Assembly));
        var type = assembly.GetType(Type, throwOnError: true)!;
        if (type.Module.ModuleVersionId != Module)
            throw new InvalidOperationException($"{Assembly} was rebuilt during the test: run the test again");
        var method = (MethodInfo)type.Module.ResolveMethod(Token)!;
        var target = method.IsStatic ? null
            : Captured.Length > 0 ? CapturedValues.Read(Captured, type)
            : Activator.CreateInstance(type, nonPublic: true);
        return method.CreateDelegate<Func<Simulation, Task>>(target);
    }

    /// <summary>The error if a body has changed its captured variables, which its test would not see; null if it has not.</summary>
    public string? FindChange(Func<Simulation, Task> ran)
    {
        string[] changed = Captured.Length == 0 ? [] : [.. CapturedValues.ChangedIn(ran.Target!, Captured)];
        return changed.Length == 0 ? null
            : $"the test body changes {string.Join(", ", changed)}, but runs in another process, so the test would not see it: "
                + "use a variable of the body, and check it there";
    }
}
