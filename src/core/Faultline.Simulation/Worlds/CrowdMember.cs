namespace Faultline.Simulation.Worlds;

/// <summary>A member of the crowd that sends floods: it waits for nothing and ignores all messages.</summary>
internal sealed class CrowdMember : Node;
