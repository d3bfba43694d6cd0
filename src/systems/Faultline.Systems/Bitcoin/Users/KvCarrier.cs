using System.Buffers;
using Faultline.Model.Operations;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;
using MemoryPack;
using Transaction = Faultline.Systems.Bitcoin.Transactions.Transaction;

namespace Faultline.Systems.Bitcoin.Users;

/// <summary>Stores operations of a key-value store as data in transactions. The network does not interpret them.</summary>
internal static class KvCarrier
{
    /// <summary>The maximum size of an operation in bytes.</summary>
    public const int MaxBytes = 4_000;

    private static ReadOnlySpan<byte> Mark => "kv1"u8;

    private static ReadOnlySpan<byte> MarkOfAgain => "kv2"u8;

    /// <summary>Creates the outputs that contain an operation.</summary>
    /// <param name="operation">The operation.</param>
    /// <param name="first">The transaction that first paid for it; null if it is the one being created.</param>
    public static List<TransactionOutput> Outputs(KvOperation operation, Hash256? first = null)
    {
        Span<byte> name = stackalloc byte[Hash256.Size];
        first?.Write(name);
        byte[] bytes = [.. first is null ? Mark : MarkOfAgain, .. first is null ? [] : name, .. MemoryPackSerializer.Serialize(operation)];
        var outputs = new List<TransactionOutput>();
        for (var from = 0; from < bytes.Length; from += TransactionOutput.MaxData)
            outputs.Add(TransactionOutput.Carrying(bytes.AsMemory(from, Math.Min(TransactionOutput.MaxData, bytes.Length - from))));
        return outputs;
    }

    /// <summary>Reads the operation in a transaction and the id of the write; null if there is no valid operation.</summary>
    public static (KvOperation Operation, WriteId Write)? Read(Transaction transaction)
    {
        ReadOnlyMemory<byte> first = default;
        ArrayBufferWriter<byte>? whole = null;
        foreach (var output in transaction.Outputs)
        {
            if (output.IsSpendable || output.Data.IsEmpty) continue;
            if (first.IsEmpty)
            {
                first = output.Data;
                if (!first.Span.StartsWith(Mark) && !first.Span.StartsWith(MarkOfAgain)) return null;
                continue;
            }

            if (whole is null)
            {
                whole = new ArrayBufferWriter<byte>();
                whole.Write(first.Span);
            }

            if (whole.WrittenCount + output.Data.Length > MaxBytes) return null;
            whole.Write(output.Data.Span);
        }

        var bytes = whole is null ? first.Span : whole.WrittenSpan;
        if (bytes.IsEmpty) return null;
        var payment = transaction.Id;
        var at = Mark.Length;
        if (bytes.StartsWith(MarkOfAgain))
        {
            if (bytes.Length < at + Hash256.Size) return null;
            payment = Hash256.From(bytes[at..(at + Hash256.Size)]);
            at += Hash256.Size;
        }

        if (!StrangeBytes.TryRead<KvOperation>(bytes[at..], out var operation) || !IsGood(operation)) return null;
        return (operation!, new WriteId(KeyHash.Of(transaction.Inputs[0].PublicKey.Span), payment));
    }

    private static bool IsGood(KvOperation? operation) => operation switch
    {
        KvPut { Key: not null, Value: not null } => true,
        KvCas { Key: not null, Value: not null } => true,
        KvDelete { Key: not null } => true,
        _ => false,
    };
}
