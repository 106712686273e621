using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying;

/// <summary>
/// Applies a staff action to many attendees. Each change goes through the service for a single attendee, so the same
/// rules apply and the audit log names each ticket.
/// </summary>
/// <remarks>
/// An attendee who is already in the requested state is skipped, so an action can be repeated after a failure. An
/// action continues if the caller disconnects.
/// </remarks>
internal sealed partial class AttendeeBulkService(
    IGrainFactory grains,
    AttendanceService attendance,
    AttendanceStore store,
    TicketService tickets,
    CodeService codes,
    StaffZones zones,
    EntryRulesLookup rules,
    AuditTrail audit,
    TimeProvider time,
    ILogger<AttendeeBulkService> logger
)
{
    /// <summary>The most attendees that one action accepts.</summary>
    public const int MaxAttendees = 1_000;

    private const int MaxConcurrency = 8;

    /// <summary>After this many failures, the rest is not attempted, because each would wait for its timeout.</summary>
    private const int MaxFailures = 16;

    /// <summary>Returns the attendees who match a search and filters, on all pages.</summary>
    /// <exception cref="ProblemException">More than <see cref="MaxAttendees"/> attendees match.</exception>
    public async Task<IReadOnlyList<Guid>> ListMatchingAsync(
        Caller caller,
        string slug,
        string? search,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        var query = new ListQuery(Limit: MaxAttendees) { Search = search };
        var page = await attendance.ListCertificatesAsync(caller, slug, query, filters, cancellationToken);
        EnsureWithinLimit(page.Total);
        return [.. page.Items.Select(line => line.Uuid)];
    }

    /// <summary>Returns those of the tickets that can have a badge.</summary>
    public async Task<IReadOnlyList<Guid>> ListPrintableAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Write, slug);
        EnsureWithinLimit(uuids.Count);
        var attendees = await store.FindAsync(slug, uuids, cancellationToken);
        var printable = attendees.Where(attendee => HasValidTicket(attendee) && !attendee.Certificate.Blocked);
        return [.. printable.Select(attendee => attendee.Certificate.Id).Intersect(uuids)];
    }

    /// <summary>Checks attendees in to a zone, if its rules allow it. Refusals are never overridden.</summary>
    public Task<BulkActionResult> CheckInAttendeesAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        string zone
    ) => RunAsync(caller, slug, uuids, async () =>
        {
            await zones.EnsureExistsAsync(slug, zone);
            return await ApplyToValidTicketsAsync(slug, uuids, async attendee =>
            {
                if (IsInside(attendee, zone))
                {
                    return Outcome.Unchanged;
                }

                return ToOutcome(await tickets.CheckInAsync(caller, slug, GetUuid(attendee), new(zone)));
            });
        });

    public Task<BulkActionResult> CheckOutAttendeesAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        string zone
    ) => RunAsync(caller, slug, uuids, async () =>
        {
            await zones.EnsureExistsAsync(slug, zone);
            return await ApplyAsync(slug, uuids, async attendee =>
            {
                if (!IsInside(attendee, zone))
                {
                    return Outcome.Unchanged;
                }

                return ToOutcome(await tickets.CheckOutAsync(caller, slug, GetUuid(attendee), new(zone)));
            });
        });

    /// <param name="type">The ID of one of the campaign's ticket types, or an empty string to remove the type.</param>
    public Task<BulkActionResult> ChangeTicketTypesAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        string type
    ) => RunAsync(caller, slug, uuids, async () =>
        {
            if (type.Length > 0 && (await rules.GetCurrentAsync(slug)).FindType(type) is null)
            {
                throw new ProblemException(
                    Problem.Invalid,
                    Translatable("This ticket type no longer exists. Choose another one.")
                );
            }

            var change = new ChangeTicketRequest(Type: type);
            return await ChangeAsync(caller, slug, uuids, change, ticket => (ticket.Type ?? "") == type);
        });

    public Task<BulkActionResult> BlockTicketsAsync(Caller caller, string slug, IReadOnlyCollection<Guid> uuids) =>
        RunAsync(caller, slug, uuids, () =>
            ChangeAsync(caller, slug, uuids, new(Blocked: true), ticket => ticket.Blocked)
        );

    public Task<BulkActionResult> UnblockTicketsAsync(Caller caller, string slug, IReadOnlyCollection<Guid> uuids) =>
        RunAsync(caller, slug, uuids, () =>
            ChangeAsync(caller, slug, uuids, new(Blocked: false), ticket => !ticket.Blocked)
        );

    /// <summary>Queues ticket emails. An attendee whose email is still in the queue counts as unchanged.</summary>
    public Task<BulkActionResult> ResendTicketsAsync(Caller caller, string slug, IReadOnlyCollection<Guid> uuids) =>
        RunAsync(caller, slug, uuids, async () =>
        {
            var recipients = new ConcurrentQueue<Guid>();
            var result = await ApplyToValidTicketsAsync(slug, uuids, attendee =>
            {
                if (attendee.Certificate.Blocked)
                {
                    return Task.FromResult(Outcome.Refuse(TallyProblems.CertificateBlocked.Title));
                }

                var email = attendee.Certificate.Metadata.FirstOrDefault(pair => pair.Key == Attendee.EmailField);
                if (email is null || !MailAddresses.IsValid(email.Value))
                {
                    return Task.FromResult(Outcome.Refuse(Translatable("The email address is missing or not valid.")));
                }

                recipients.Enqueue(attendee.Certificate.Id);
                return Task.FromResult(Outcome.Done);
            });
            if (recipients.IsEmpty)
            {
                return result;
            }

            var queued = await codes.ResendCodesAsync(caller, slug, recipients.Distinct().ToList());
            return result with { Done = queued.Count, Unchanged = result.Done - queued.Count };
        });

    /// <exception cref="ProblemException">The count exceeds <see cref="MaxAttendees"/>.</exception>
    public static void EnsureWithinLimit(int count)
    {
        if (count > MaxAttendees)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable(
                    "Select at most {max} attendees at a time. Use the filters or the search to narrow the list.",
                    MaxAttendees
                )
            );
        }
    }

    private static string GetUuid(Attendee attendee) => attendee.Certificate.Id.ToString();

    private static bool HasValidTicket(Attendee attendee) => attendee.Certificate is { Revoked: false, Erased: false };

    private static Outcome ToOutcome(StaffScanResult result) =>
        (WireNames.ParseAnswer(result.Answer) ?? ScanAnswer.Unconfirmed) switch
        {
            ScanAnswer.Admitted or ScanAnswer.Left => Outcome.Done,
            ScanAnswer.Absent => Outcome.Unchanged,
            var refusal => Outcome.Refuse(ScanAnswerTexts.Describe(refusal)),
        };

    private bool IsInside(Attendee attendee, string zone) => attendee.State.GetVisit(zone).IsInsideAt(time.GetUtcNow());

    /// <summary>Checks what applies to the whole selection, and audits it under the calling method's name.</summary>
    private Task<BulkActionResult> RunAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        Func<Task<BulkActionResult>> operation,
        [CallerMemberName] string action = ""
    ) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Write,
            slug,
            slug,
            async () =>
            {
                EnsureWithinLimit(uuids.Count);
                CampaignChecks.EnsureOpen((await grains.GetCampaignOrThrowAsync(slug)).Lifecycle);
                return await operation();
            },
            describe: null,
            action
        );

    private Task<BulkActionResult> ChangeAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        ChangeTicketRequest change,
        Func<CertificateInfo, bool> isUnchanged
    ) => ApplyToValidTicketsAsync(slug, uuids, async attendee =>
        {
            if (isUnchanged(attendee.Certificate))
            {
                return Outcome.Unchanged;
            }

            await tickets.ChangeTicketAsync(caller, slug, GetUuid(attendee), change);
            return Outcome.Done;
        });

    private Task<BulkActionResult> ApplyToValidTicketsAsync(
        string slug,
        IReadOnlyCollection<Guid> uuids,
        Func<Attendee, Task<Outcome>> apply
    ) =>
        ApplyAsync(slug, uuids, attendee =>
            HasValidTicket(attendee)
                ? apply(attendee)
                : Task.FromResult(Outcome.Refuse(ScanAnswerTexts.Describe(ScanAnswer.Revoked)))
        );

    private async Task<BulkActionResult> ApplyAsync(
        string slug,
        IReadOnlyCollection<Guid> uuids,
        Func<Attendee, Task<Outcome>> apply
    )
    {
        var selected = uuids.Distinct().ToArray();
        var found = await store.FindAsync(slug, selected, CancellationToken.None);
        var attendees = found.ToDictionary(attendee => attendee.Certificate.Id);
        var outcomes = new Outcome[selected.Length];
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

        async Task<Outcome> TryApplyAsync(Guid id, CancellationToken cancellationToken)
        {
            if (Volatile.Read(ref failureCount) >= MaxFailures)
            {
                return Outcome.Refuse(
                    Translatable("Not attempted, because too many others failed. Try again shortly.")
                );
            }

            try
            {
                // Read again, because a scanner may have checked the attendee in since the action started.
                if (await store.FindAsync(slug, [id], cancellationToken) is not [var current])
                {
                    return Outcome.Refuse(TallyProblems.CertificateUnknown.Title);
                }

                var isReplaced = current.Certificate.Id != id;
                return isReplaced ? Outcome.Refuse(ScanAnswerTexts.Describe(ScanAnswer.Revoked)) : await apply(current);
            }
            catch (ProblemException exception)
            {
                return Outcome.Refuse(exception.Text);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                Interlocked.Increment(ref failureCount);
                LogFailure(exception, slug);
                return Outcome.Refuse(Translatable("The result was not confirmed. It is safe to try again."));
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A bulk action failed for an attendee of campaign {Campaign}")]
    private partial void LogFailure(Exception exception, string campaign);

    private sealed record Outcome(bool IsDone, LocalizableText? Refusal)
    {
        public static Outcome Done { get; } = new(IsDone: true, Refusal: null);

        public static Outcome Unchanged { get; } = new(IsDone: false, Refusal: null);

        public static Outcome Refuse(LocalizableText reason) => new(IsDone: false, reason);
    }
}
