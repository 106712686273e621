namespace Actors.Tallying.Tests.Rules;

/// <summary>Stands in for <see cref="Tickets"/>, by calling the same pure functions as its grains.</summary>
/// <remarks>It has no scans, passes or signatures. A write that the grains would reject fails the test.</remarks>
internal sealed class SimulatedTickets(CertificateSecret secret)
{
    private const string Campaign = "expo";

    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch;

    private static readonly EntryRules s_rules = EntryRules.CreateDefault("UTC");

    /// <summary>In the order of their last change, as the store lists them.</summary>
    private readonly OrderedDictionary<Guid, CertificateInfo> _certificates = [];

    public CertificateInfo this[Guid id] => _certificates[id];

    public Dictionary<Guid, EventSession> Sessions { get; } = [];

    public List<CertificateInfo> List() => [.. _certificates.Values.Select(Sign)];

    public CertificateInfo? FindReplacement(Guid id) => _certificates.GetValueOrDefault(secret.GetReplacementId(id));

    public CertificateInfo FindCurrent(Guid id) => FindReplacement(id) is { } next ? FindCurrent(next.Id) : this[id];

    public void Issue(Guid id, TicketEdit details) =>
        Save(
            _certificates.GetValueOrDefault(id) ?? CertificateEdits.CreateBlank(id, Campaign),
            CertificateEdits.AsOverwrite(details)
        );

    public void Change(Guid id, TicketEdit edit) => Save(this[id], CertificateEdits.AsChange(edit, this[id]));

    public void Revoke(Guid id) => Store(CertificateEdits.Revoke(this[id]));

    public void Erase(Guid id) => Store(CertificateEdits.Erase(this[id], revoke: true, s_now));

    public void Delete(Guid id) => Store(CertificateEdits.Delete(this[id], s_now));

    public void Restore(CertificateInfo former) => Store(CertificateEdits.Restore(this[former.Id], former, s_now));

    public Guid Replace(Guid id) => Reissue(id, ReplacementRules.Replace(this[id], secret.GetReplacementId(id)));

    public Guid Transfer(Guid id, TicketEdit newHolder) => Transfer(this[id], newHolder, holderId: null);

    public void TransferBack(CertificateInfo current, CertificateInfo former) =>
        Transfer(current, ReplacementRules.CreateReturn(current, former), former.HolderId);

    /// <remarks>The text of the QR code only shows whether the certificate would have been signed again.</remarks>
    private static CertificateInfo Sign(CertificateInfo ticket) =>
        ticket with
        {
            QrText = $"{ticket.Id} {ticket.Version}",
        };

    private Guid Transfer(CertificateInfo old, TicketEdit newHolder, Guid? holderId)
    {
        var transfer = ReplacementRules.PlanTransfer(old, newHolder, holderId);
        Change(old.Id, new(Barcodes: [.. (old.Barcodes ?? []).Except(newHolder.Barcodes ?? [])]));

        var person = TicketHolder.Read(transfer.Data, transfer.Metadata);
        var next = new TicketOwner(person.Name.Full, person.Email, newHolder.Booking);
        var former = List().Where(ticket => FindCurrent(ticket.Id).Id == old.Id).Select(TicketOwner.From);
        var booking = BookingRules.Transfer(next, [.. former], isSignUp: false);
        var id = secret.GetReplacementId(old.Id);
        return Reissue(old.Id, ReplacementRules.Transfer(old, id, transfer, booking, s_rules, s_now));
    }

    private Guid Reissue(Guid id, CertificateInfo replacement)
    {
        Revoke(id);
        Assert.True(CertificateLimits.AreSatisfiedBy(replacement));
        Store(SessionTickets.ApplyTo(replacement, FindSession(replacement.SessionId)) with { Version = 1 });
        return replacement.Id;
    }

    private void Save(CertificateInfo current, TicketEdit edit)
    {
        var decided = CertificateEdits.Decide(
            current,
            edit,
            FindSession(edit.MergeSession(current.SessionId)),
            s_rules,
            s_now
        );
        Assert.Equal(SaveCertificateStatus.Saved, decided.Status);
        Store(decided.Certificate!);
    }

    private EventSession? FindSession(Guid? id) => Sessions.GetValueOrDefault(id ?? Guid.Empty);

    private void Store(CertificateInfo next)
    {
        _certificates.Remove(next.Id, out var previous);
        var taken = _certificates.Values.SelectMany(other => other.Barcodes ?? []);
        Assert.Empty(taken.Intersect(next.Barcodes ?? []));

        _certificates[next.Id] = previous is null
            ? next with
            {
                Revision = 1,
            }
            : CertificateEdits.CreateRevision(previous, next, s_now);
    }
}
