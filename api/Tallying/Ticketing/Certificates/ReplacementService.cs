namespace Actors.Api.Tallying.Ticketing;

/// <summary>
/// Gives a ticket a new code, because it was lost or because another person takes it over. The old code is revoked, and
/// used entries stay used. Both operations are idempotent: a retry returns the same UUID.
/// </summary>
internal sealed class ReplacementService(
    IGrainFactory grains,
    Tickets tickets,
    TicketStore ticketStore,
    CampaignActions actions
)
{
    /// <summary>Revokes a certificate, and returns the UUID of a replacement with the same content.</summary>
    public Task<Guid> ReplaceCertificateAsync(Caller caller, string slug, string uuid) =>
        actions.RunAsync(
            caller,
            TallyAudit.ReplaceCertificate,
            slug,
            Needs.Write | Needs.Exists | Needs.Open,
            uuid,
            async _ =>
            {
                var lost = await GetTicketAsync(slug, uuid);
                var id = lost.Id;
                if (await tickets.ReplaceAsync(slug, id) is not { } replacement)
                {
                    await ticketStore.EnsureNotTransferredAsync(id);
                    var refused = await GetTicketAsync(slug, uuid);
                    throw refused switch
                    {
                        { Erased: true } => new ProblemException(TallyProblems.CertificateErased),
                        { Revoked: true } when PermitTickets.IsPermit(refused) => new ProblemException(
                            TallyProblems.TicketFollowsPermit,
                            Translatable(
                                "This permit’s QR code is revoked. Only the permit office can issue a new one."
                            )
                        ),
                        _ => new ProblemException(TallyProblems.SessionCalledOff),
                    };
                }

                // Checking afterwards also covers a transfer that was still in progress.
                await ticketStore.EnsureNotTransferredAsync(id);
                if (lost.Booking is not null)
                {
                    await grains.GetSignUpGrain(slug).SendNewLinkAsync(replacement);
                }

                return replacement;
            }
        );

    /// <summary>Transfers a ticket to the person whom the fields describe, and returns the new UUID.</summary>
    public async Task<Guid> TransferAsync(
        Caller caller,
        string slug,
        string uuid,
        ImmutableArray<TextPair> data,
        ImmutableArray<TextPair> metadata
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        var ticket = await GetTicketAsync(slug, uuid);
        new CertificateBody { Data = data, Metadata = metadata }.EnsureFieldsAreValid();
        if (!TicketHolder.Read(data, metadata).HasName)
        {
            throw ProblemException.ForField("data", Translatable("Enter the name of the new attendee."));
        }

        var fields = TicketKeys.PassOn(ticket, new(data, metadata));
        return await TransferCertificateAsync(caller, slug, ticket.Id, new TicketEdit(Fields: fields));
    }

    /// <summary>Transfers a ticket, and returns the new UUID. The edit must have been validated.</summary>
    public Task<Guid> TransferCertificateAsync(Caller caller, string slug, Guid certificate, TicketEdit newHolder) =>
        actions.RunAsync(
            caller,
            TallyAudit.TransferCertificate,
            slug,
            Needs.Write | Needs.Editable,
            $"{certificate}",
            async _ =>
            {
                var outcome = await tickets.TransferAsync(slug, certificate, newHolder);
                TallyProblems.ThrowIfRejected(outcome);
                return outcome.Certificate!.Id;
            }
        );

    private async Task<CertificateInfo> GetTicketAsync(string slug, string uuid)
    {
        var ticket = Uuids.TryParse(uuid, out var id)
            ? await ticketStore.FindAsync(slug, id, CancellationToken.None)
            : null;
        return ticket ?? throw new ProblemException(TallyProblems.CertificateUnknown);
    }
}
