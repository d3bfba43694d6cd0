namespace Faultline.Programs.Linux;

/// <summary>Signals (<c>signal(7)</c>), their origins and actions (<c>sigaction(2)</c>).</summary>
internal static class SignalConstants
{
    public const int SIGINT = 2, SIGQUIT = 3;
    public const int SIGILL = 4, SIGTRAP = 5, SIGABRT = 6, SIGBUS = 7, SIGFPE = 8, SIGKILL = 9, SIGSEGV = 11;
    public const int SIGPIPE = 13, SIGALRM = 14, SIGTERM = 15, SIGSYS = 31;
    public const int SIGSTKFLT = 16, SIGCHLD = 17, SIGCONT = 18, SIGSTOP = 19, SIGTSTP = 20, SIGTTIN = 21, SIGTTOU = 22;
    public const int SIGURG = 23, SIGVTALRM = 26, SIGPROF = 27, SIGWINCH = 28, SIGIO = 29, SIGRTMAX = 64;

    public const int SI_USER = 0, SI_TIMER = -2, SI_TKILL = -6;
    public const int SIG_DFL = 0, SIG_IGN = 1, SA_NOCLDSTOP = 1;
    public const int SIGEV_SIGNAL = 0, SIGEV_NONE = 1, SIGEV_THREAD = 2, SIGEV_THREAD_ID = 4;
}
