namespace Actors.Tallying.Attendees;

/// <summary>Derives registers from tickets, entries and ticks, by the <see cref="AttendanceRules"/>.</summary>
public sealed class RegisterReader(
    RegisterStore store,
    RegisterTickStore ticks,
    AttendanceStore attendance,
    EventSessionStore sessions,
    SessionRunStore runs,
    DateFigureStore figures
)
{
    /// <summary>Covers any time zone and any end of the day.</summary>
    private const int MarginDays = 2;

    private const int HistoriesPerRead = 200;

    /// <summary>Returns a certificate's person with all their dates, or null if it is unknown.</summary>
    /// <remarks>It reads the scan log, so it does not wait for the index.</remarks>
    public async Task<RegisterPerson?> FindPersonAsync(
        string campaign,
        EntryRules rules,
        Guid certificate,
        CancellationToken cancellationToken
    )
    {
        var tickets = new TicketSet(store, campaign);
        await tickets.LoadAsync([certificate], cancellationToken);
        if (tickets.Find(certificate) is not { } own)
        {
            return null;
        }

        // Without sessions, a person has several tickets only if one was transferred back to them.
        if (own.Identity is not null && (rules.Event.HasSessions || own.HasFormerHolder || !own.IsValid))
        {
            var ofAddress = await store.ListByRecipientAsync(campaign, own.Recipient, cancellationToken);
            foreach (var ticket in ofAddress.Where(ticket => ticket.Identity == own.Identity))
            {
                tickets.Add(ticket);
            }
        }

        var candidates = tickets.All.ToList();
        var entries = await ReadHistoriesAsync(campaign, tickets, candidates, cancellationToken);
        var ticked = await ticks.ListAsync(candidates.Select(ticket => ticket.HolderId), cancellationToken);
        var days = entries
            .Select(entry => DateOnly.FromDateTime(entry.Time.UtcDateTime))
            .Concat(ticked.Select(tick => tick.Day))
            .ToList();
        if (days.Count > 0)
        {
            var dates = await LoadRulesAsync(campaign, rules, new(days.Min(), days.Max()), cancellationToken);
            foreach (var entry in entries)
            {
                entry.Ticket.AddEntry(dates.GetDate(entry.Time, entry.Ticket.SessionId, entry.SessionId));
            }

            foreach (var tick in ticked)
            {
                tickets.Find(tick.HolderId)!.AddTick(dates.GetDate(tick));
            }
        }

        // The register leaves out a withdrawn ticket that was never used, so it must not displace another one here.
        var listed = candidates.Where(ticket => ticket.IsValid || ticket.Marks.Count > 0);
        var person = AttendanceRules.GroupByPerson(listed).FirstOrDefault(group => group.Contains(own));
        return new(person ?? [own]);
    }

    /// <summary>Returns the rules with the sessions that can matter for the attendance of a period.</summary>
    public async Task<AttendanceRules> LoadRulesAsync(
        string campaign,
        EntryRules rules,
        DayRange period,
        CancellationToken cancellationToken
    )
    {
        var window = Widen(period, before: 2 * MarginDays, after: (2 * MarginDays) + EventSession.MaxDays);
        return new(
            rules,
            await sessions.ListAsync(campaign, window, EventSession.MaxPerCampaign, cancellationToken),
            await runs.ListAsync(campaign, window, cancellationToken)
        );
    }

    private static TimeWindow Widen(DayRange period, int before, int after) =>
        new(
            new(period.From.AddDays(-before), TimeOnly.MinValue, TimeSpan.Zero),
            new(period.To.AddDays(1 + after), TimeOnly.MinValue, TimeSpan.Zero)
        );

    /// <summary>Returns the register of a period, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
    public async Task<Register> ReadAsync(
        string campaign,
        EntryRules rules,
        DayRange period,
        CancellationToken cancellationToken
    )
    {
        var dates = await LoadRulesAsync(campaign, rules, period, cancellationToken);
        var tickets = new TicketSet(store, campaign);
        var window = Widen(period, MarginDays, MarginDays);
        await foreach (var ticket in store.ReadValidAsync(campaign, window, cancellationToken))
        {
            tickets.Add(ticket);
        }

        // A session that starts in the period can last beyond it.
        var lastEnd = dates
            .HeldSessions.Where(date => period.Contains(date.Day))
            .Select(date => date.Session!.GetValidity().Until)
            .Append(window.Until)
            .Max();
        var transferred = new HashSet<RegisterTicket>();
        foreach (var zone in await store.ListZonesAsync(campaign, cancellationToken))
        {
            await foreach (
                var batch in store.ReadEntriesAsync(campaign, zone, new(window.From, lastEnd), cancellationToken)
            )
            {
                await tickets.LoadAsync(batch.Select(entry => entry.Certificate), cancellationToken);
                foreach (var entry in batch)
                {
                    var ticket = tickets.Find(entry.Certificate);
                    if (ticket is { HasFormerHolder: true })
                    {
                        transferred.Add(ticket);
                    }
                    else if (ticket is not null)
                    {
                        AddEntry(ticket, entry.Time, entry.SessionId);
                    }
                }
            }
        }

        var logged = await ReadHistoriesAsync(campaign, tickets, transferred, cancellationToken);
        foreach (var entry in logged)
        {
            AddEntry(entry.Ticket, entry.Time, entry.SessionId);
        }

        var ticked = await ticks.ListAsync(campaign, period, cancellationToken);
        await tickets.LoadAsync(ticked.Select(tick => tick.HolderId), cancellationToken);
        foreach (var tick in ticked)
        {
            tickets.Find(tick.HolderId)?.AddTick(dates.GetDate(tick));
        }

        return new(dates, period, tickets.All, await figures.FindGapAsync(campaign, period, cancellationToken));

        void AddEntry(RegisterTicket ticket, DateTimeOffset time, Guid? sessionId)
        {
            var date = dates.GetDate(time, ticket.SessionId, sessionId);
            if (period.Contains(date.Day))
            {
                ticket.AddEntry(date);
            }
        }
    }

    /// <summary>Returns the entries of tickets from the log, each with the holder who made it.</summary>
    /// <remarks>
    /// A transfer moves the entries to the new holder's certificate, so the index cannot tell whose they are. If
    /// retention has deleted the original of such an entry, the log cannot either, and it counts for no holder.
    /// </remarks>
    private async Task<List<HolderEntry>> ReadHistoriesAsync(
        string campaign,
        TicketSet tickets,
        IEnumerable<RegisterTicket> wanted,
        CancellationToken cancellationToken
    )
    {
        var entries = new List<HolderEntry>();
        var seen = new HashSet<Guid>();
        foreach (var certificates in wanted.Select(ticket => ticket.Certificate).Chunk(HistoriesPerRead))
        {
            var found = await attendance.FindAsync(campaign, certificates, cancellationToken);
            var shown = found.Where(attendee => seen.Add(attendee.Certificate.Id)).SelectMany(ListShownCodes).ToList();
            await tickets.LoadAsync(shown.Select(item => item.Certificate), cancellationToken);
            foreach (var (certificate, entry) in shown)
            {
                if (tickets.Find(certificate) is { } ticket)
                {
                    entries.Add(new(ticket, entry.Scan.Time, entry.SessionId));
                }
            }
        }

        return entries;
    }

    private static IEnumerable<(Guid Certificate, AttendeeEntry Entry)> ListShownCodes(Attendee attendee)
    {
        var current = attendee.Certificate;
        var history = attendee.History;
        var hasOneHolder = current.HolderId == current.TicketId;
        return history
            .GetEntries(current.Id)
            .Select(entry => (hasOneHolder ? current.Id : history.GetScannedCertificate(entry.Scan.EventId), entry));
    }

    private sealed record HolderEntry(RegisterTicket Ticket, DateTimeOffset Time, Guid? SessionId);

    /// <summary>One <see cref="RegisterTicket"/> for each holder, found by any of their certificates.</summary>
    private sealed class TicketSet(RegisterStore store, string campaign)
    {
        /// <summary>A holder's ID is that of their first certificate, so both kinds of key fit in one table.</summary>
        private readonly Dictionary<Guid, RegisterTicket> _byCertificate = [];

        public List<RegisterTicket> All { get; } = [];

        public RegisterTicket? Find(Guid certificate) => _byCertificate.GetValueOrDefault(certificate);

        public void Add(RegisterTicket ticket)
        {
            if (_byCertificate.TryAdd(ticket.HolderId, ticket))
            {
                All.Add(ticket);
            }

            _byCertificate[ticket.Certificate] = _byCertificate[ticket.HolderId];
        }

        public async Task LoadAsync(IEnumerable<Guid> certificates, CancellationToken cancellationToken)
        {
            var missing = certificates.Where(id => !_byCertificate.ContainsKey(id)).Distinct().ToList();
            foreach (var ids in missing.Chunk(RegisterStore.RowsPerRead))
            {
                foreach (var (certificate, ticket) in await store.FindAsync(campaign, ids, cancellationToken))
                {
                    Add(ticket);
                    _byCertificate[certificate] = _byCertificate[ticket.HolderId];
                }
            }
        }
    }
}
