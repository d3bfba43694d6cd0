namespace Faultline.Programs.Machines;

/// <summary>Error numbers of Linux.</summary>
internal static class ErrorNumber
{
    public const int NotPermitted = 1;
    public const int NoFile = 2;
    public const int NoProcess = 3;
    public const int Interrupted = 4;
    public const int InputOutput = 5;
    public const int NoDevice = 6;
    public const int BadDescriptor = 9;
    public const int TryAgain = 11;
    public const int Denied = 13;
    public const int BadAddress = 14;
    public const int AlreadyExists = 17;
    public const int OtherDisk = 18;
    public const int NotAFolder = 20;
    public const int Invalid = 22;
    public const int NotATerminal = 25;
    public const int NoSpace = 28;
    public const int ReadOnly = 30;
    public const int BrokenPipe = 32;
    public const int OutOfRange = 34;
    public const int NameTooLong = 36;
    public const int NotImplemented = 38;
    public const int TooManyLinks = 40;
    public const int NotASocket = 88;
    public const int NeedsDestination = 89;
    public const int NotSupported = 95;
    public const int NoAddressFamily = 97;
    public const int AddressInUse = 98;
    public const int NoSuchAddress = 99;
    public const int Unreachable = 101;
    public const int Reset = 104;
    public const int IsConnected = 106;
    public const int NotConnected = 107;
    public const int TimedOut = 110;
    public const int Refused = 111;
    public const int AlreadyConnecting = 114;
    public const int Connecting = 115;
}
