using Faultline.Programs.Machines;

namespace Faultline.Programs.Sockets;

/// <summary>Carries all that leaves a host, in a world whose links do not carry the packets of kernels.</summary>
internal interface IGateway
{
    /// <summary>A host has been added.</summary>
    void Attach(ProgramHost host);

    /// <summary>Other hosts can reach the port of a socket from now on, or no longer.</summary>
    void Change(SimulatedSocket socket, bool isOpen);
}
