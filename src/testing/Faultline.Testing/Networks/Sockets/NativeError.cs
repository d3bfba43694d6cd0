using Faultline.Simulation.Transport;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>Errors by the numbers that the runtime gives them.</summary>
internal enum NativeError
{
    Success = 0,
    AddressInUse = 0x10003,
    AddressNotAvailable = 0x10004,
    WouldBlock = 0x10006,
    Already = 0x10007,
    Aborted = 0x1000D,
    Refused = 0x1000E,
    Reset = 0x1000F,
    NoDestination = 0x10011,
    InProgress = 0x1001A,
    Invalid = 0x1001C,
    IsConnected = 0x1001E,
    Unreachable = 0x10028,
    NotConnected = 0x10038,
    NotSupported = 0x1003D,
    Ended = 0x10043,
    TimedOut = 0x1004D,
}

/// <summary>The errors of connections in the form that the runtime expects.</summary>
internal static class NativeErrors
{
    /// <summary>The runtime's number of an error.</summary>
    public static NativeError Of(TcpError error) => error switch
    {
        TcpError.None => NativeError.Success,
        TcpError.EAGAIN => NativeError.WouldBlock,
        TcpError.EINVAL => NativeError.Invalid,
        TcpError.EPIPE => NativeError.Ended,
        TcpError.EADDRINUSE => NativeError.AddressInUse,
        TcpError.EADDRNOTAVAIL => NativeError.AddressNotAvailable,
        TcpError.ENETUNREACH => NativeError.Unreachable,
        TcpError.ECONNABORTED => NativeError.Aborted,
        TcpError.EISCONN => NativeError.IsConnected,
        TcpError.ENOTCONN => NativeError.NotConnected,
        TcpError.ETIMEDOUT => NativeError.TimedOut,
        TcpError.ECONNREFUSED => NativeError.Refused,
        TcpError.EALREADY => NativeError.Already,
        TcpError.EINPROGRESS => NativeError.InProgress,
        _ => NativeError.Reset,
    };
}
