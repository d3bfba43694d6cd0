namespace Faultline.Programs.BuiltIn;

/// <summary>Gets the numbers of an object: by one request, by one for each element, or from a queue.</summary>
/// <param name="request">The request.</param>
/// <param name="isSet">Whether the object has many numbers.</param>
/// <param name="known">What all clients know about the set.</param>
/// <param name="ask">Sends a request.</param>
internal sealed class ObjectReader(Request request, bool isSet, KnownElements known, Action<Request, Action<Reply>> ask)
{
    /// <summary>How the error for an answer without a value begins.</summary>
    public const string CannotRead = "cannot read the response";

    /// <summary>How the error begins if one element fails while another can be read. A colon ends the claim.</summary>
    public const string OneElementFails = "acknowledged element ";

    /// <summary>Reads the object.</summary>
    /// <param name="isTrial">Whether it is enough to show that reading works.</param>
    /// <param name="done">Takes the numbers, or else an error.</param>
    public void Read(bool isTrial, Action<IReadOnlyList<string>, string?> done)
    {
        if (request.Takes) Drain(done);
        else if (isSet && request.HasValue) LookUp([.. isTrial ? known.Added.TakeLast(1) : known.Added], 0, [], done);
        else Fetch(request, (numbers, reply) => done(numbers, reply.Error));
    }

    /// <summary>An element whose <c>add</c> has not succeeded is left out: nothing is guaranteed about it.</summary>
    private void LookUp(long[] wanted, int index, List<string> found, Action<IReadOnlyList<string>, string?> done)
    {
        if (index == wanted.Length)
        {
            done(found, null);
            return;
        }

        Fetch(request.With(wanted[index]), (numbers, reply) =>
        {
            found.AddRange(numbers);
            if (reply.Error is null) LookUp(wanted, index + 1, found, done);
            else Diagnose(wanted, index, reply.Error, error => done([], error));
        });
    }

    /// <summary>Reads another element after a failed lookup, to tell a damaged element from an outage.</summary>
    private void Diagnose(long[] wanted, int index, string error, Action<string> done)
    {
        var failed = wanted[index];
        var control = index == 0 ? wanted[^1] : wanted[0];
        var plainError = FormattableString.Invariant($"{error} (element {failed})");
        if (control == failed)
        {
            done(plainError);
            return;
        }

        Fetch(request.With(control), (numbers, _) => done(numbers.Length == 0
            ? plainError
            : FormattableString.Invariant(
                $"{OneElementFails}{failed} cannot be read, although {control} can: {error}")));
    }

    /// <summary>If a response goes missing, so may its elements, and the server is not to blame for that.</summary>
    private void Drain(Action<IReadOnlyList<string>, string?> done)
    {
        if (known.Doubt is { } doubt)
        {
            done([], doubt);
            return;
        }

        Fetch(request, (numbers, reply) =>
        {
            var hasNew = numbers.Except(known.Taken).Any();
            known.Taken.AddRange(numbers);
            if (reply is { Error: not null, IsUnsent: false, Status: < 300 }) known.Doubt = reply.Error;
            if (hasNew) Drain(done);
            else done(reply.Error is null ? [.. known.Taken] : [], reply.Error);
        });
    }

    private void Fetch(Request one, Action<string[], Reply> done) => ask(one, reply =>
    {
        var (answer, numbers) = (reply.Text.Trim(), Array.Empty<string>());
        try
        {
            if (reply.Error is null) numbers = AnswerRule.NumbersIn(answer, one.Answer, isSet);
        }
        catch (FormatException error)
        {
            reply = Reply.Failure($"{CannotRead} ({error.Message}): {Reply.Cut(answer)}");
        }

        done(numbers, reply);
    });
}
