// The project file compiles this by itself, for .NET Standard 2.0, so that any version of .NET can load it.
using System;
using System.Collections.Concurrent;
using System.Diagnostics;
using System.IO;
using System.Net.Sockets;
using System.Reflection;
using System.Text;
using System.Text.RegularExpressions;

/// <summary>Prints the application's frames whenever the error of a broken connection is thrown.</summary>
internal static class StartupHook
{
    private static readonly ConcurrentDictionary<Assembly, bool> Owned = new();

    [ThreadStatic]
    private static bool _isPrinting;

    public static void Initialize() => AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
    {
        if (_isPrinting || !IsOfConnection(thrown.Exception)) return;
        _isPrinting = true;
        try
        {
            Print(new StackTrace(fNeedFileInfo: true));
        }
        finally
        {
            _isPrinting = false;
        }
    };

    private static bool IsOfConnection(Exception error) => error is SocketException or EndOfStreamException
        || (error is not null && IsOfConnection(error.InnerException));

    /// <summary>Below an async method is whatever has resumed it. Its real caller throws the error again.</summary>
    private static void Print(StackTrace stack)
    {
        var (frames, lacksLine) = ("", false);
        foreach (var frame in stack.GetFrames())
        {
            if (frame.GetMethod() is not { DeclaringType: { } type } method) continue;
            var isAsync = method.Name == "MoveNext";
            if (Owned.GetOrAdd(type.Assembly, IsOwn))
            {
                var name = NameIn(isAsync ? type.Name : method.Name);
                lacksLine |= frame.GetFileName() is null;
                frames += $"\t{frame.GetFileName()}\t{frame.GetFileLineNumber()}\t{name}";
            }

            if (isAsync) break;
        }

        if (frames == "") return;
        var line = Encoding.UTF8.GetBytes($"faultline-stack\t{(lacksLine ? "no-symbols" : "thrown")}{frames}\n");
        using var error = Console.OpenStandardError();
        error.Write(line, 0, line.Length);
    }

    /// <summary>The compiler turns <c>Pay</c> into a name such as <c>&lt;Pay&gt;d__5</c>.</summary>
    private static string NameIn(string compiled) => Regex.Match(compiled, @"\w+").Value;

    /// <summary>Packages can have line numbers too, so the list of dependencies decides.</summary>
    private static bool IsOwn(Assembly assembly)
    {
        if (assembly == Assembly.GetEntryAssembly()) return true;
        var list = (AppContext.GetData("APP_CONTEXT_DEPS_FILES") as string ?? "").Split(';')[0];
        var project = $"\"{Regex.Escape(assembly.GetName().Name)}/[^\"]*\":\\s*{{\\s*\"type\":\\s*\"project\"";
        return File.Exists(list) && Regex.IsMatch(File.ReadAllText(list), project);
    }
}
