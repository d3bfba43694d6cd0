using System.Reflection;
using Faultline.Programs.Linux;

namespace Faultline.Programs.Tests;

public sealed class KernelNamesTests : IDisposable
{
    private static readonly string[] Headers =
    [
        "elf", "unistd", "sys/uio",
        "errno", "fcntl", "poll", "sched", "signal", "time", "netinet/in", "netinet/tcp", "sys/epoll",
        "sys/eventfd", "sys/ioctl", "sys/mman", "sys/mount", "sys/personality", "sys/prctl", "sys/resource", "sys/shm",
        "sys/socket", "sys/stat", "sys/time", "sys/timerfd", "sys/wait", "linux/audit", "linux/capability",
        "linux/aio_abi", "linux/close_range", "linux/filter", "linux/futex", "linux/if_arp", "linux/openat2", "linux/ptrace",
        "linux/rtnetlink", "linux/seccomp", "sys/timex", "limits", "termios", "unistd", "sys/file", "sys/inotify",
        "sys/msg", "sys/random", "sys/sem", "netinet/udp", "netinet/ip_icmp", "netinet/icmp6",
        "linux/errqueue", "linux/sockios", "linux/membarrier", "linux/loop", "linux/fuse", "linux/if_packet",
        "linux/if_ether", "linux/veth", "linux/ioprio", "linux/securebits",
    ];

    /// <summary>The kernel hides these, has them on one processor, or spells them unlike the manual.</summary>
    private static readonly string[] NotInHeaders =
    [
        "ERESTARTSYS", "ERESTARTNOINTR", "ERESTARTNOHAND", "SOCK_TYPE_MASK", "PROT_BTI", "MAP_32BIT",
        "PTRACE_GETREGS", "PTRACE_SETREGS", "PTRACE_POKEUSER", "IPV6_FLOWINFO_SEND",
        "TCGETS2", // Its header clashes with termios.h.
    ];

    private readonly Compiler _compiler = new();

    [Fact, Slow]
    public void Each_constant_has_the_value_of_the_kernels_headers()
    {
        Assert.SkipUnless(File.Exists("/usr/include/linux/close_range.h"), "the kernel's headers are not installed");
        var checks = typeof(SystemCall).Assembly.GetTypes()
            .Where(static type => type.Namespace == typeof(SystemCall).Namespace)
            .SelectMany(static type => type.GetFields(BindingFlags.Public | BindingFlags.Static))
            .Where(static field => !field.Name.Any(char.IsLower) && !NotInHeaders.Contains(field.Name))
            .Select(static field => $"if ((long){field.Name} != {field.GetRawConstantValue()}) puts(\"{field.Name}\");")
            .ToList();
        var program = _compiler.Compile($$"""
            #define _GNU_SOURCE
            #include <stdio.h>
            {{string.Join('\n', Headers.Select(static header => $"#include <{header}.h>"))}}
            int main(void) {
              {{string.Join('\n', checks)}}
            }
            """);

        Assert.NotEmpty(checks);
        Assert.Equal("", Compiler.Run(program));
    }

    public void Dispose() => _compiler.Dispose();
}
