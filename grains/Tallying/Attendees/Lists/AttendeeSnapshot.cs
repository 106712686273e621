using System.Buffers;
using System.Runtime.InteropServices;
using Actors.Privacy;

namespace Actors.Tallying.Attendees;

/// <summary>
/// The attendees of a campaign who matched a filter at one moment, ordered by surname like the list. Reading it does
/// not use the database.
/// </summary>
/// <remarks>
/// The certificates are read once, in order of change, because reading them by name would cost three random database
/// pages per attendee. Their data and metadata can take over 32 KB per attendee, so they are copied to a temporary file
/// instead of being kept in memory.
/// </remarks>
public sealed class AttendeeSnapshot : IDisposable
{
    private const int PageSize = 1_000;

    /// <summary>Up to this many attendees are found by UUID, so that one day's export skips the past tickets.</summary>
    private const int MaxReadByUuid = 5 * PageSize;

    private readonly ImmutableArray<Line> _lines;
    private readonly Dictionary<Guid, FieldsLocation> _locations;
    private readonly Dictionary<Guid, Booking> _bookings = [];
    private readonly HashSet<Guid> _expired = [];
    private readonly Dictionary<Guid, PassStanding> _passes;
    private readonly FileStream _file;

    private AttendeeSnapshot(
        ImmutableArray<Line> lines,
        IReadOnlyDictionary<Guid, EventSession> sessions,
        Dictionary<Guid, PassStanding> passes,
        Func<FileStream> createFile
    )
    {
        _lines = lines;
        Sessions = sessions;
        _passes = passes;
        _locations = lines.ToDictionary(line => line.Certificate, _ => default(FieldsLocation));
        _file = createFile();
    }

    /// <summary>Whether any of the attendees has a ticket type.</summary>
    public bool HasTicketTypes => _lines.Any(line => line.TicketType is not null);

    /// <summary>Whether any of the attendees is a walk-in.</summary>
    public bool HasWalkIns => _lines.Any(line => line.WalkInReaderName is not null);

    /// <summary>The sessions of the attendees' tickets.</summary>
    private IReadOnlyDictionary<Guid, EventSession> Sessions { get; }

    public bool HasBookings => _bookings.Count > 0;

    /// <summary>Whether any ticket has a problem that its attendee's status does not show.</summary>
    public bool HasHiddenProblems =>
        _lines.Any(line =>
            line.Status is not (AttendeeStatuses.Revoked or AttendeeStatuses.Blocked) && FindProblem(line) is not null
        );

    /// <summary>Whether the stay of any attendee ended without an exit, which the status does not show.</summary>
    public bool HasAssumedExits =>
        _lines.Any(line => line.Presence is PresenceStates.NotCheckedOut or PresenceStates.NoExitRecorded);

    /// <summary>Streams the attendees. It can be called more than once.</summary>
    /// <remarks>The reads are synchronous, because each is small and the file has just been written.</remarks>
    public IEnumerable<ExportedAttendee> Read(CancellationToken cancellationToken)
    {
        var handle = _file.SafeFileHandle;
        foreach (var line in _lines)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var location = _locations[line.Certificate];
            var json = new byte[location.DataLength + location.MetadataLength + location.AnswersLength];
            RandomAccess.Read(handle, json, location.Offset);
            var data = ColumnTypes.FromJson<ImmutableArray<TextPair>>(json.AsSpan(0, location.DataLength));
            var metadata = ColumnTypes.FromJson<ImmutableArray<TextPair>>(
                json.AsSpan(location.DataLength, location.MetadataLength)
            );
            var answers = ColumnTypes.FromJson<ImmutableArray<TextPair>>(json.AsSpan(^location.AnswersLength));
            yield return new ExportedAttendee(
                line.Certificate,
                ColumnText.Truncate(TicketHolder.Read(data, metadata).Name.Full),
                line.Status,
                line.FirstEntry,
                line.Gate,
                line.TicketType,
                data,
                metadata,
                line.WalkInReaderName,
                _bookings.GetValueOrDefault(line.Certificate),
                answers,
                line.SessionId is { } id ? Sessions.GetValueOrDefault(id) : null,
                FindProblem(line),
                line.Presence,
                _passes.GetValueOrDefault(line.Certificate)
            );
        }
    }

    public void Dispose() => _file.Dispose();

    /// <summary>Creates an unbuffered file that only this process can reach, and that is gone once closed.</summary>
    internal static FileStream CreateTemporaryFile()
    {
        // Delete the file while it is open, so that no personal data is left behind if the process is killed.
        var path = Path.Combine(Path.GetTempPath(), $"actors-export-{Guid.NewGuid():N}");
        var file = OwnerOnlyFile.Open(path, FileShare.Delete);
        File.Delete(path);
        return file;
    }

    /// <summary>
    /// Takes a snapshot. The whole file is written here, so a full disk fails an export before its response starts.
    /// </summary>
    internal static async Task<AttendeeSnapshot> CreateAsync(
        Tables tables,
        WithheldRecords withheld,
        string campaign,
        AttendeeFilter filter,
        Func<FileStream> createFile,
        CancellationToken cancellationToken
    )
    {
        // Use a single query. Paging by name would omit or repeat an attendee who is renamed between two pages.
        var sql = await AttendeeFilterSql.CreateAsync(tables, campaign, filter, cancellationToken);
        var lines = await tables.ListAsync<Line>(CreateLinesSql(sql), sql.Parameters, cancellationToken);
        lines = lines.RemoveAll(line => withheld.Contains(ErasureKeys.AttendeeKind, line.Certificate));
        var sessionIds = lines.Select(line => line.SessionId);
        var sessions = await new EventSessionStore(tables).FindManyAsync(campaign, sessionIds, cancellationToken);
        var passes = await new PassStandingReader(tables, filter.Rules).ReadAsync(
            lines.Select(line => (line.Certificate, line.TicketType)),
            cancellationToken
        );
        var snapshot = new AttendeeSnapshot(lines, sessions, passes, createFile);
        try
        {
            await snapshot.CopyFieldsAsync(tables, campaign, filter.Now, cancellationToken);
            return snapshot;
        }
        catch
        {
            snapshot.Dispose();
            throw;
        }
    }

    internal static string CreateLinesSql(AttendeeFilterSql sql) =>
        $"""
            SELECT a.certificate, {sql.Status} AS status, {sql.FirstEntry} AS first_entry, {sql.Gate} AS gate,
              a.ticket_type, {TicketOriginStore.WalkInReaderNameSql} AS walk_in_reader_name,
              {sql.SessionId} AS session_id, a.revoked, a.blocked, {sql.Presence} AS presence
            FROM tally_attendee a WHERE {sql.ExportWhere} ORDER BY a.surname_key, a.certificate
            """;

    /// <remarks>As in the list, a ticket whose session is over is not marked as expired.</remarks>
    private ScanAnswer? FindProblem(Line line) =>
        line switch
        {
            { Revoked: true } => ScanAnswer.Revoked,
            { Blocked: true } => ScanAnswer.Blocked,
            { SessionId: null } when _expired.Contains(line.Certificate) => ScanAnswer.Expired,
            _ => null,
        };

    /// <summary>
    /// Copies the attendees' data and metadata to the temporary file. Certificates are paged in order of change. One
    /// that is edited during the copy moves to the last page, so it is not missed.
    /// </summary>
    private async Task CopyFieldsAsync(
        Tables tables,
        string campaign,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var buffer = new ArrayBufferWriter<byte>();
        var after = 0L;
        var hasMore = !_lines.IsEmpty;
        var isSmall = _lines.Length <= MaxReadByUuid;
        var ids = isSmall ? ColumnTypes.ToJson(_lines.Select(line => new { wanted = line.Certificate })) : "[]";
        var isCandidate = isSmall
            ? $"certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})"
            : "campaign = @campaign";
        while (hasMore)
        {
            var page = await tables.ListAsync<CertificateFields>(
                $"""
                SELECT certificate, change, data, metadata, booking, booking_reference, buyer_name, buyer_email,
                  (SELECT s.answers FROM tally_sign_up s
                    WHERE s.campaign = c.campaign AND s.booking = c.booking LIMIT 1) AS answers,
                  validity_end
                FROM tally_certificate c
                WHERE {isCandidate} AND change > @after ORDER BY change LIMIT {PageSize}
                """,
                new
                {
                    campaign,
                    ids,
                    after,
                },
                cancellationToken
            );
            foreach (var fields in page.Where(row => _locations.ContainsKey(row.Certificate)))
            {
                var offset = _file.Position + buffer.WrittenCount;
                var dataLength = (int)Encoding.UTF8.GetBytes(fields.Data, buffer);
                var metadataLength = (int)Encoding.UTF8.GetBytes(fields.Metadata, buffer);
                var answersLength = (int)Encoding.UTF8.GetBytes(fields.Answers ?? "[]", buffer);
                _locations[fields.Certificate] = new FieldsLocation(offset, dataLength, metadataLength, answersLength);
                if (fields.ValidityEnd <= now)
                {
                    _expired.Add(fields.Certificate);
                }

                if (fields.Booking is { } id)
                {
                    _bookings[fields.Certificate] = new(
                        id,
                        fields.BookingReference ?? "",
                        fields.BuyerName ?? "",
                        fields.BuyerEmail ?? ""
                    );
                }
            }

            await _file.WriteAsync(buffer.WrittenMemory, cancellationToken);
            buffer.ResetWrittenCount();
            hasMore = page.Length == PageSize;
            after = page is [.., var last] ? last.Change : after;
        }
    }

    private sealed record Line(
        Guid Certificate,
        string Status,
        DateTimeOffset? FirstEntry,
        string? Gate,
        string? TicketType,
        string? WalkInReaderName,
        Guid? SessionId,
        bool Revoked,
        bool Blocked,
        string? Presence
    );

    private sealed record CertificateFields(
        Guid Certificate,
        long Change,
        string Data,
        string Metadata,
        Guid? Booking,
        string? BookingReference,
        string? BuyerName,
        string? BuyerEmail,
        string? Answers,
        DateTimeOffset? ValidityEnd
    );

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct FieldsLocation(long Offset, int DataLength, int MetadataLength, int AnswersLength);
}
