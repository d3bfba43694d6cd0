using Faultline.Farm;

return await FarmCommands.RunAsync(args);
