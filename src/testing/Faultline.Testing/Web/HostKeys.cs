using System.Xml.Linq;
using Faultline.Testing.Files;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.Extensions.Logging;

namespace Faultline.Testing.Web;

/// <summary>
/// The keys with which a host's applications protect cookies and tokens, if they name no store. The framework would
/// use the folder of the user who runs the test, with that user's keys in it.
/// </summary>
internal sealed class HostKeys : IXmlRepository
{
    private const string Folder = "/var/lib/simulated-user/DataProtection-Keys";

    private readonly List<XElement> _keys = [];

    /// <summary>Opens a folder on the host's disk; where files are real, a list as old as the host.</summary>
    public IXmlRepository Open(ILoggerFactory loggers) =>
        PathCalls.AreTaken ? new FileSystemXmlRepository(new DirectoryInfo(Folder), loggers) : this;

    public IReadOnlyCollection<XElement> GetAllElements() => [.. _keys.Select(static key => new XElement(key))];

    public void StoreElement(XElement element, string friendlyName) => _keys.Add(new XElement(element));
}
