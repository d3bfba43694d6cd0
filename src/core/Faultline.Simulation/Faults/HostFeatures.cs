namespace Faultline.Simulation.Faults;

/// <summary>What a host offers to faults, beyond links, a process, clocks and a disk.</summary>
[Flags]
public enum HostFeatures
{
    /// <summary>Nothing more.</summary>
    None = 0,

    /// <summary>Its network can have routers.</summary>
    Routers = 1,

    /// <summary>It sends messages that the simulator can tell apart and change.</summary>
    Messages = 2,

    /// <summary>The simulator can change the content of its disk.</summary>
    Sectors = 4,

    /// <summary>Its code runs in steps, each of which the simulator can delay.</summary>
    Steps = 8,

    /// <summary>A fault can ask its process to shut down.</summary>
    Shutdown = 16,

    /// <summary>It can be missing when the run begins.</summary>
    LateStart = 32,

    /// <summary>It reports how much memory it uses.</summary>
    MemoryUse = 64,

    /// <summary>The simulator can make up requests for it.</summary>
    Requests = 128,

    /// <summary>It can run twice under one name.</summary>
    Copies = 256,

    /// <summary>The simulator knows the names of the calls in its connections.</summary>
    Calls = 512,

    /// <summary>It can run the commands of an operator.</summary>
    Commands = 1024,

    /// <summary>The features of a host in a cluster of Linux programs.</summary>
    OfPrograms = Sectors | Shutdown | LateStart | Calls | Commands,

    /// <summary>The features of a host of a .NET service in a test.</summary>
    OfServices = Routers | Messages | Sectors | Steps | Shutdown,

    /// <summary>The features of a node of a simulated system: all but calls and commands.</summary>
    OfNodes = OfServices | LateStart | MemoryUse | Requests | Copies,
}
