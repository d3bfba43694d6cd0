using System.Runtime.CompilerServices;
using Faultline.Workbench;

// Released programs look for these types here. They are in Faultline.ClusterSpecs.
[assembly: TypeForwardedTo(typeof(BadInputException))]
[assembly: TypeForwardedTo(typeof(Parsers))]
[assembly: TypeForwardedTo(typeof(TryParse<>))]
[assembly: TypeForwardedTo(typeof(Faultline.Workbench.Compose.ComposeStart))]
[assembly: TypeForwardedTo(typeof(Faultline.Workbench.Files.InputFile))]
[assembly: TypeForwardedTo(typeof(Faultline.Workbench.Images.ImageStore))]
[assembly: TypeForwardedTo(typeof(Faultline.Workbench.Images.RecordedImage))]
[assembly: TypeForwardedTo(typeof(Faultline.Workbench.Scenarios.HostNaming))]
[assembly: TypeForwardedTo(typeof(Faultline.Workbench.Scenarios.YamlMap))]
