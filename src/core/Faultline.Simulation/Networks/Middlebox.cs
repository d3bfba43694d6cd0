using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Networks;

/// <summary>Something on the path between hosts that sees each message when it is sent.</summary>
/// <returns>Whether it drops the message.</returns>
internal delegate bool Middlebox(Host from, Host to, Message message);
