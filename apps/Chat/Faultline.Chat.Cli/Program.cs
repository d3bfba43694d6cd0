using Faultline.App;
using Faultline.Chat.Cli.Commands;

return await CommandProgram.RunAsync(ChatCommands.Create(), args).ConfigureAwait(false);
