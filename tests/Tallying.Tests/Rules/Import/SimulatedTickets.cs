namespace Actors.Tallying.Tests.Rules;

/// <summary>Stands in for <see cref="Tickets"/>, by calling the same pure functions as its grains.</summary>
/// <remarks>It has no scans, passes or signatures. A write that the grains would reject fails the test.</remarks>
internal sealed class SimulatedTickets(CertificateSecret secret)
{
    private const string Campaign = "expo";

    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch;

    /// <summary>In the order of their last change, as the store lists them.</summary>
    private readonly OrderedDictionary<Guid, CertificateInfo> _certificates = [];

    public CertificateInfo this[Guid id] => _certificates[id];

    public Dictionary<Guid, EventSession> Sessions { get; } = [];

    public List<CertificateInfo> List() => [.. _certificates.Values.Select(Sign)];

    public CertificateInfo? FindReplacement(Guid id) => _certificates.GetValueOrDefault(secret.GetReplacementId(id));

    public CertificateInfo FindCurrent(Guid id) => FindReplacement(id) is { } next ? FindCurrent(next.Id) : this[id];

    public void Issue(Guid id, TicketEdit details) => Save(id, TicketCommands.Issue(Campaign, new(id, details)));

    public void Change(Guid id, TicketEdit edit) => Save(id, TicketCommands.Change(this[id], edit));

    public void Revoke(Guid id) => Store(this[id] with { Revoked = true });

    public void Erase(Guid id) => Store(CertificateEdits.Erase(this[id], revoke: true, s_now));

    public void Delete(Guid id) => Store(CertificateEdits.Delete(this[id], s_now));

    public void Restore(CertificateInfo former) =>
        Store(CertificateEdits.Restore(this[former.Id], former, s_now) with { Barcodes = former.Barcodes });

    public Guid Replace(Guid id) =>
        Reissue(id, TicketCommands.Copy(this[id]) with { Ticket = TicketChange.CopyFrom(this[id]) });

    public Guid Transfer(Guid id, TicketEdit newHolder) =>
        Transfer(this[id], TicketCommands.Transfer(Campaign, this[id], newHolder));

    public void TransferBack(CertificateInfo current, CertificateInfo former) =>
        Transfer(current, TicketCommands.TransferBack(current, former, former.HolderId));

    /// <remarks>The text of the QR code only shows whether the certificate would have been signed again.</remarks>
    private static CertificateInfo Sign(CertificateInfo ticket) =>
        ticket with
        {
            QrText = $"{ticket.Id} {ticket.Version}",
        };

    private Guid Transfer(CertificateInfo old, SaveCertificate newHolder)
    {
        var change = newHolder.Ticket!;
        Change(old.Id, new(Barcodes: [.. (old.Barcodes ?? []).Except(change.Barcodes ?? [])]));

        var person = TicketHolder.Read(newHolder.Data, newHolder.Metadata);
        var next = new TicketOwner(person.Name.Full, person.Email, change.Booking);
        var former = List().Where(ticket => FindCurrent(ticket.Id).Id == old.Id).Select(TicketOwner.From);
        var booking = BookingRules.Transfer(next, [.. former], isSignUp: false);
        var ticket = TicketCommands.CompleteTransfer(change, old, secret.GetReplacementId(old.Id), booking);
        return Reissue(old.Id, newHolder with { Ticket = ticket });
    }

    private Guid Reissue(Guid id, SaveCertificate content)
    {
        var replacement = secret.GetReplacementId(id);
        Revoke(id);
        Save(replacement, content);
        return replacement;
    }

    private void Save(Guid id, SaveCertificate command)
    {
        var current = _certificates.GetValueOrDefault(id);
        Assert.Null(CertificateEdits.Validate(current, command));

        var session = Sessions.GetValueOrDefault(SessionTickets.GetSessionId(command, current) ?? Guid.Empty);
        Assert.Null(SessionTickets.Validate(command, current, session));
        command = SessionTickets.ApplyTo(command, session);
        var next = CertificateEdits.SetContent(id, current, CertificateEdits.TruncateValidity(command), s_now);
        next = command.Ticket!.ApplyTo(current?.HasContent(next.GetContent()) is true ? current : next);
        var barcodes = command.Ticket.Barcodes ?? next.Barcodes;
        Store(next with { Barcodes = barcodes is [] ? null : barcodes });
    }

    private void Store(CertificateInfo next)
    {
        _certificates.Remove(next.Id, out var previous);
        var taken = _certificates.Values.SelectMany(other => other.Barcodes ?? []);
        Assert.Empty(taken.Intersect(next.Barcodes ?? []));

        _certificates[next.Id] = previous is null
            ? next with
            {
                Revision = UndoRules.FirstRevision,
            }
            : CertificateEdits.CreateRevision(previous, next, s_now);
    }
}
