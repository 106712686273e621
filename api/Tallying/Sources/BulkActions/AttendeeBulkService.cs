using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Applies a staff action to many attendees. Each change goes through the service for a single attendee, so the same
/// rules apply and the audit log names each ticket.
/// </summary>
/// <remarks>
/// An attendee who is already in the requested state is skipped, so an action can be repeated after a failure. An
/// action continues if the caller disconnects.
/// </remarks>
internal sealed class AttendeeBulkService(
    AttendeeSearchService attendance,
    AttendeeBatch batch,
    TicketService tickets,
    CodeService codes,
    StaffZones zones,
    EntryRulesLookup rules,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>The most attendees that one action accepts.</summary>
    public const int MaxAttendees = 1_000;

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
        return [.. page.Items.Select(line => line.Id)];
    }

    /// <summary>Returns those of the tickets that can have a badge.</summary>
    public async Task<IReadOnlyList<Guid>> ListPrintableAsync(
        Caller caller,
        string slug,
        IReadOnlyCollection<Guid> uuids,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        EnsureWithinLimit(uuids.Count);
        return await batch.ListPrintableAsync(slug, uuids, cancellationToken);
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
            return await batch.ApplyToValidTicketsAsync(slug, uuids, async attendee =>
            {
                if (IsInside(attendee, zone))
                {
                    return BulkOutcome.Unchanged;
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
            return await batch.ApplyAsync(slug, uuids, async attendee =>
            {
                if (!IsInside(attendee, zone))
                {
                    return BulkOutcome.Unchanged;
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
            var result = await batch.ApplyToValidTicketsAsync(slug, uuids, attendee =>
            {
                if (attendee.Certificate.Blocked)
                {
                    return Task.FromResult(BulkOutcome.Refuse(TallyProblems.CertificateBlocked.Title));
                }

                if (Recipients.GetKey(attendee.Recipient).Length == 0)
                {
                    return Task.FromResult(
                        BulkOutcome.Refuse(Translatable("The email address is missing or not valid."))
                    );
                }

                recipients.Enqueue(attendee.Certificate.Id);
                return Task.FromResult(BulkOutcome.Done);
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

    private static BulkOutcome ToOutcome(StaffScanResult result) =>
        (WireNames.ParseAnswer(result.Answer) ?? ScanAnswer.Unconfirmed) switch
        {
            ScanAnswer.Admitted or ScanAnswer.Left => BulkOutcome.Done,
            ScanAnswer.Absent => BulkOutcome.Unchanged,
            var refusal => BulkOutcome.Refuse(ScanAnswerTexts.Describe(refusal)),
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
        actions.RunAsync(
            caller,
            slug,
            Needs.Write | Needs.LateCheck,
            async access =>
            {
                EnsureWithinLimit(uuids.Count);
                await access.RequireAsync(Needs.Exists | Needs.Open);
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
    ) => batch.ApplyToValidTicketsAsync(slug, uuids, async attendee =>
        {
            if (isUnchanged(attendee.Certificate))
            {
                return BulkOutcome.Unchanged;
            }

            await tickets.ChangeTicketAsync(caller, slug, GetUuid(attendee), change);
            return BulkOutcome.Done;
        });
}
