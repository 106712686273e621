using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The latest version of each row while a plan is made. Only <see cref="Apply"/> replaces rows.</summary>
/// <remarks>Its sequences are live: each enumeration reflects the decisions that have been made until then.</remarks>
internal sealed class PlanDraft
{
    private readonly List<PlannedRow> _rows;

    /// <summary>The positions of <see cref="Rows"/>.</summary>
    private List<int> _order;
    private readonly Dictionary<Guid, int> _positionsByCertificate;
    private List<CertificateInfo> _free;
    private int _takenWhenListed;

    /// <param name="rows">The result of <see cref="RepeatedRows.Resolve"/>.</param>
    public PlanDraft(
        ImportContext context,
        IEnumerable<PlannedRow> rows,
        EventTickets known,
        ImportBaselines baselines,
        QuestionList questions
    )
    {
        _rows = [.. rows];
        _positionsByCertificate = new(_rows.Count);
        _order = [.. RepeatedRows.ListRemaining(_rows).Select(row => row.Position)];
        Table = context.Table;
        StatesValidity = context.StatesValidity;
        Known = known;
        Baselines = baselines;
        Questions = questions;
        Tickets = new TicketIndex(known, baselines, known.IsEmpty ? [] : [.. _rows.Select(row => row.Key)]);
        Ids = new DerivedIds(Tickets, known.Secret);
        BarcodeOwners = new BarcodeOwners(_rows, Tickets, known.Secret);
        PersonalNumbers = PersonalNumbers.Find(Table, [.. Rows], known);
        Differences = new(context, known.Rules.GetCurrent(), known.Sessions, known.SignUpAnswers, known.MayBeShown);
        _free = [.. Tickets.Current];
    }

    public ImportTable Table { get; }

    /// <inheritdoc cref="ImportContext.StatesValidity"/>
    public bool StatesValidity { get; }

    public EventTickets Known { get; }

    public ImportBaselines Baselines { get; }

    public QuestionList Questions { get; }

    public TicketIndex Tickets { get; private set; }

    /// <summary>The session of a part from <see cref="SplitBySession"/>, or null.</summary>
    public Guid? SessionId { get; private set; }

    public DerivedIds Ids { get; }

    public BarcodeOwners BarcodeOwners { get; }

    public PersonalNumbers PersonalNumbers { get; }

    public ImportDifferences Differences { get; }

    /// <summary>All rows in the order of the file, including unreadable and repeated ones.</summary>
    public IReadOnlyList<PlannedRow> AllRows => _rows;

    /// <summary>One row for each ticket of the file. Valid ones come first, and so get the first choice.</summary>
    public IEnumerable<PlannedRow> Rows => _order.Select(position => _rows[position]);

    public IEnumerable<PlannedRow> UnmatchedRows => Rows.Where(row => row.IsUnmatched);

    /// <summary>The rows that no rule has refused or left out.</summary>
    public IEnumerable<PlannedRow> AcceptedRows =>
        Rows.Where(row => row.Result is { Problem: null, Outcome: not ImportOutcome.Skipped });

    /// <summary>The <see cref="TicketIndex.Current"/> tickets that no row has taken.</summary>
    public IEnumerable<CertificateInfo> FreeTickets
    {
        get
        {
            // A ticket never becomes free again, so the list only shrinks, and only after a row has taken one.
            if (_takenWhenListed != _positionsByCertificate.Count)
            {
                _takenWhenListed = _positionsByCertificate.Count;
                _free = _free.FindAll(ticket => IsFree(ticket.Id));
            }

            foreach (var ticket in _free)
            {
                yield return ticket;
            }
        }
    }

    public bool IsFree(Guid certificate) => !_positionsByCertificate.ContainsKey(certificate);

    /// <summary>Returns the row that has taken a certificate, or null.</summary>
    public PlannedRow? FindRow(Guid certificate) =>
        _positionsByCertificate.TryGetValue(certificate, out var position) ? _rows[position] : null;

    /// <summary>Returns a view of each session's rows and tickets. The views see this draft's decisions.</summary>
    public IEnumerable<PlanDraft> SplitBySession()
    {
        if (Known.Sessions.Count == 0)
        {
            yield return this;
            yield break;
        }

        var tickets = Tickets.All.ToLookup(ticket => Tickets.GetLatest(ticket).SessionId);
        var bySession = Rows.GroupBy(row => row.SessionId);
        foreach (var rows in bySession.Where(same => Known.Lookups is not null || tickets.Contains(same.Key)))
        {
            var part = (PlanDraft)MemberwiseClone();
            part.SessionId = rows.Key;
            part.Tickets = new TicketIndex(Tickets, tickets[rows.Key]);
            part._order = [.. rows.Select(row => row.Position)];
            part._free = [.. part.Tickets.Current.Where(ticket => IsFree(ticket.Id))];
            yield return part;
        }
    }

    /// <summary>Leaves out the tickets of sessions that the file says nothing about.</summary>
    public IEnumerable<CertificateInfo> InListedSessions(IEnumerable<CertificateInfo> tickets)
    {
        var listed = Rows.Select(row => row.SessionId).ToHashSet();
        return tickets.Where(ticket => Known.Sessions.Count == 0 || listed.Contains(ticket.SessionId));
    }

    public void Apply(IEnumerable<ImportRule> rules)
    {
        foreach (var row in rules.SelectMany(rule => rule(this)))
        {
            Record(row);
        }
    }

    private void Record(PlannedRow row)
    {
        if (row.Position == _rows.Count)
        {
            _rows.Add(row);
            _order.Add(row.Position);
        }
        else
        {
            _rows[row.Position] = row;
        }

        if (row.CertificateId != Guid.Empty)
        {
            _positionsByCertificate[row.CertificateId] = row.Position;
        }
    }
}
