namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Works through a selection of attendees, a few at a time, and collects the refusals. It checks no scope.
/// </summary>
internal sealed partial class AttendeeBatch(AttendanceStore store, ILogger<AttendeeBulkService> logger)
{
    private const int MaxConcurrency = 8;

    /// <summary>After this many failures, the rest is not attempted, because each would wait for its timeout.</summary>
    private const int MaxFailures = 16;

    public async Task<IReadOnlyList<Guid>> ListPrintableAsync(
        string slug,
        IReadOnlyCollection<Guid> uuids,
        CancellationToken cancellationToken
    )
    {
        var attendees = await store.FindAsync(slug, uuids, cancellationToken);
        var printable = attendees.Where(attendee => HasValidTicket(attendee) && !attendee.Certificate.Blocked);
        return [.. printable.Select(attendee => attendee.Certificate.Id).Intersect(uuids)];
    }

    public Task<BulkActionResult> ApplyToValidTicketsAsync(
        string slug,
        IReadOnlyCollection<Guid> uuids,
        Func<Attendee, Task<BulkOutcome>> apply
    ) =>
        ApplyAsync(slug, uuids, attendee =>
            HasValidTicket(attendee)
                ? apply(attendee)
                : Task.FromResult(BulkOutcome.Refuse(ScanAnswerTexts.Describe(ScanAnswer.Revoked)))
        );

    public async Task<BulkActionResult> ApplyAsync(
        string slug,
        IReadOnlyCollection<Guid> uuids,
        Func<Attendee, Task<BulkOutcome>> apply
    )
    {
        var selected = uuids.Distinct().ToArray();
        var found = await store.FindAsync(slug, selected, CancellationToken.None);
        var attendees = found.ToDictionary(attendee => attendee.Certificate.Id);
        var outcomes = new BulkOutcome[selected.Length];
        var failureCount = 0;
        var options = new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency };
        await Parallel.ForAsync(0, selected.Length, options, async (index, cancellationToken) =>
            outcomes[index] = await TryApplyAsync(selected[index], cancellationToken)
        );

        var refusals = new List<BulkRefusal>();
        foreach (var (uuid, outcome) in selected.Zip(outcomes))
        {
            if (outcome.Refusal is { } reason)
            {
                var attendee = attendees.GetValueOrDefault(uuid);
                var name = attendee?.Name ?? new MaskedUuid(uuid).ToString();
                refusals.Add(new(uuid, name, attendee is { Certificate.Erased: true }, reason));
            }
        }

        var done = outcomes.Count(result => result.IsDone);
        return new(done, selected.Length - done - refusals.Count, refusals);

        async Task<BulkOutcome> TryApplyAsync(Guid id, CancellationToken cancellationToken)
        {
            if (Volatile.Read(ref failureCount) >= MaxFailures)
            {
                return BulkOutcome.Refuse(
                    Translatable("Not attempted, because too many others failed. Try again shortly.")
                );
            }

            try
            {
                // Read again, because a scanner may have checked the attendee in since the action started.
                if (await store.FindAsync(slug, [id], cancellationToken) is not [var current])
                {
                    return BulkOutcome.Refuse(TallyProblems.CertificateUnknown.Title);
                }

                var isReplaced = current.Certificate.Id != id;
                return isReplaced
                    ? BulkOutcome.Refuse(ScanAnswerTexts.Describe(ScanAnswer.Revoked))
                    : await apply(current);
            }
            catch (ProblemException exception)
            {
                return BulkOutcome.Refuse(exception.Text);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                Interlocked.Increment(ref failureCount);
                LogFailure(exception, slug);
                return BulkOutcome.Refuse(Translatable("The result was not confirmed. It is safe to try again."));
            }
        }
    }

    private static bool HasValidTicket(Attendee attendee) => attendee.Certificate is { Revoked: false, Erased: false };

    [LoggerMessage(Level = LogLevel.Warning, Message = "A bulk action failed for an attendee of campaign {Campaign}")]
    private partial void LogFailure(Exception exception, string campaign);
}
