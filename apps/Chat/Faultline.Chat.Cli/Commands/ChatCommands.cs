using System.CommandLine;
using System.CommandLine.Help;

namespace Faultline.Chat.Cli.Commands;

/// <summary>The commands of the chat's tool.</summary>
internal static class ChatCommands
{
    /// <summary>Its help calls it <c>faultline</c>, because users run these commands through that tool.</summary>
    public static Command Create() =>
        new("faultline", "Faultline's chat: servers, a terminal client, and a comparison of two architectures.")
        {
            ChatCommand.Create(), ChatDemoCommand.Create(), ChatNodeCommand.Create(), ChatCompareCommand.Create(),
            new HelpOption(),
        };
}
