using System.Text;
using Faultline.Programs.Lines;

namespace Faultline.Programs.Tests;

/// <summary>The line of a stack trace that says what went wrong.</summary>
public sealed class ErrorLinesTests
{
    [Theory]
    [InlineData("Traceback (most recent call last):\n  File \"a.py\", line 1\n    from b import c\nKeyError: 1\nlater\n", "KeyError: 1")]
    [InlineData("panic: no key\n\ngoroutine 1 [running]:\nmain.main()\n\t/a/main.go:4 +0x1d\n", "panic: no key")]
    [InlineData("Exception in thread \"main\" Oops\n\tat A.b(A.java:3)\n\tat A.main(A.java:9)\n", "Exception in thread \"main\" Oops")]
    [InlineData("Unhandled exception. System.Exception: no\n   at Program.Main()\n", "Unhandled exception. System.Exception: no")]
    [InlineData("/a.js:1\nx.y\n^\n\nReferenceError: x\n    at main (/a.js:1:1)\n\nNode.js v20\n", "ReferenceError: x")]
    [InlineData("a.rb:1:in 'b': no (RuntimeError)\n\tfrom a.rb:2:in '<main>'\n", "a.rb:1:in 'b': no (RuntimeError)")]
    [InlineData("thread 'main' panicked at src/main.rs:2:5:\nno key\nnote: run with a backtrace\n", "no key")]
    [InlineData("Received {\n  type: 'echo'\n}\nat last\n", null)]
    public void It_is_found_in_each_language(string written, string? line)
    {
        var found = new List<string>();

        new ErrorLines(found.Add).Add(Encoding.UTF8.GetBytes(written));

        Assert.Equal(line is null ? [] : [line], found);
    }
}
