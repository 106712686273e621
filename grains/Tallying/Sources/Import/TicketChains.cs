namespace Actors.Tallying.Sources;

/// <summary>The certificates of each ticket that has more than one, oldest first.</summary>
internal sealed class TicketChains
{
    private readonly Dictionary<Guid, CertificateInfo[]> _byTicket;
    private readonly Dictionary<Guid, CertificateInfo> _successors;

    public TicketChains(IReadOnlyList<CertificateInfo> certificates)
    {
        _successors = certificates.Where(other => other.Ordinal > 0).ToDictionary(other => other.Id);
        var continued = _successors.Values.Select(other => other.TicketId).ToHashSet();
        _byTicket = certificates
            .Where(certificate => continued.Contains(certificate.TicketId))
            .OrderBy(certificate => certificate.Ordinal)
            .GroupBy(certificate => certificate.TicketId)
            .ToDictionary(chain => chain.Key, chain => chain.ToArray());
    }

    public IEnumerable<CertificateInfo[]> All => _byTicket.Values;

    /// <summary>Returns the certificates that came before one, newest first.</summary>
    public IEnumerable<CertificateInfo> ListEarlier(Guid id) =>
        _successors.TryGetValue(id, out var certificate)
            ? _byTicket[certificate.TicketId].Where(other => other.Ordinal < certificate.Ordinal).Reverse()
            : [];

    /// <summary>Returns the certificates that came after one, oldest first.</summary>
    public IEnumerable<CertificateInfo> ListLater(CertificateInfo certificate) =>
        _byTicket.TryGetValue(certificate.TicketId, out var chain)
            ? chain.Where(other => other.Ordinal > certificate.Ordinal)
            : [];
}
