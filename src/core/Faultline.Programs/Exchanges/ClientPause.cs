using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Exchanges;

/// <summary>Pauses each client as soon as it has read the response that it waits for.</summary>
internal static class ClientPause
{
    private const long Glance = 10 * Machine.Microsecond;

    /// <summary>A client that has not read its response by then does not wait for it.</summary>
    private const int MaxGlances = 10_000;

    public static void Begin(Machine machine, TimeSpan time, FaultEffect effect)
    {
        foreach (var client in machine.World.Cluster.Clients)
        {
            void Pause() => machine.World.Hosts[client].Pause((machine.Now / Machine.Tick) + time.Ticks, false, effect);
            void Await(RemoteCall call, int glances)
            {
                if (glances < MaxGlances
                    && machine.Calls.EndOf(client, call) is { HasOwner: true } end
                    && (end.Received <= call.ResponseSequence || end.HasUnread))
                    machine.After(Glance, () => Await(call, glances + 1));
                else
                    Pause();
            }

            if (machine.Calls.Open.LastOrDefault(request => request.Call.Caller == client) is not { Call: var open })
                Pause();
            else
                machine.Conversations.Responded += call => { if (call == open) Await(call, 0); };
        }
    }
}
