using Faultline.Manual;

if (args is not [var share, var date])
{
    Console.Error.WriteLine("Usage: Faultline.Manual SHARE-DIRECTORY DATE");
    return 2;
}

var root = Topic.OfTool();
Write("man/man1/faultline.1", ManPage.Of(root, date));
Write("bash-completion/completions/faultline", BashCompletion.Of(root));
Write("zsh/vendor-completions/_faultline", ZshCompletion.Of(root));
Write("fish/vendor_completions.d/faultline.fish", FishCompletion.Of(root));
return 0;

void Write(string name, IEnumerable<string> lines)
{
    var path = Path.Combine(share, name);
    Directory.CreateDirectory(Path.GetDirectoryName(path)!);
    File.WriteAllLines(path, lines);
}
