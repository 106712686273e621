using System.Data.Common;
using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>The append-only log of counted prints.</summary>
internal sealed class PrintFacts(Tables tables)
{
    private const string PeriodSql = "at >= @since AND at < @until";

    /// <summary>Appends a print, idempotently by ID, and queues its webhook event in the same write.</summary>
    public async ValueTask AddAsync(PrintFact fact, CancellationToken cancellationToken)
    {
        WebhookEvent[] events = [WebhookEvent.FromPrint(fact)];
        await tables.WriteAsync(
            $"""
            {WebhookQueue.BuildInsertSql(tables, events)}
            INSERT INTO print_fact (id, file, member, terminal, at, sheets)
            VALUES (@Id, @File, @Member, @Terminal, @At, @Sheets)
            ON CONFLICT (id) DO NOTHING
            """,
            new
            {
                fact.Id,
                fact.File,
                fact.Member,
                fact.Terminal,
                fact.At,
                fact.Sheets,
                events = ColumnTypes.Json(events),
            },
            cancellationToken
        );
    }

    /// <summary>Returns the totals for a period, grouped and ordered by key, with the null key first.</summary>
    /// <param name="until">The exclusive end of the period.</param>
    /// <param name="limit">The maximum number of groups, 1 to 100,000.</param>
    public async ValueTask<ImmutableArray<PrintSum>> SumAsync(
        PrintSumBy by,
        DateTimeOffset since,
        DateTimeOffset until,
        TimeZoneInfo zone,
        int limit,
        CancellationToken cancellationToken
    )
    {
        // SQLite has no time zones. Every UTC offset is a multiple of 15 minutes, so SQL groups by quarter hour and the
        // quarters are merged into local days below. The day on which daylight saving time ends has 100 of them.
        const long quarter = 15 * TimeSpan.TicksPerMinute;
        const int maxQuartersPerDay = 100;
        var key = by switch
        {
            PrintSumBy.Day => $"at / {quarter}",
            PrintSumBy.Member => "member",
            _ => "terminal",
        };
        var sums = await tables.ListAsync(
            $"""
            SELECT CAST({key} AS text) AS name, count(*), CAST(sum(sheets) AS bigint) FROM print_fact
            WHERE {PeriodSql} GROUP BY {key} ORDER BY {key} NULLS FIRST LIMIT @limit
            """,
            new
            {
                since,
                until,
                limit = by is PrintSumBy.Day ? limit * maxQuartersPerDay : limit,
            },
            row => new PrintSum(row.TextOrNull(0), row.GetInt64(1), row.GetInt64(2)),
            cancellationToken
        );
        if (by is not PrintSumBy.Day)
        {
            return sums;
        }

        var days = sums.GroupBy(GetLocalDay)
            .Select(day => new PrintSum(day.Key, day.Sum(sum => sum.Prints), day.Sum(sum => sum.Sheets)));
        return [.. days.Take(limit)];

        string GetLocalDay(PrintSum sum)
        {
            var start = DateTimeOffset.UnixEpoch.AddTicks(long.Parse(sum.Key!) * quarter);
            return $"{zone.ToLocalTime(start):yyyy-MM-dd}";
        }
    }
}

/// <summary>Stores the members who are allowed to print.</summary>
/// <remarks>Values are stored trimmed and in uppercase. Surnames are compared with <see cref="NameKey"/>.</remarks>
internal sealed class MemberDirectory(Tables tables)
{
    private const string SelectSql = "SELECT id, surname, union_number, student_number FROM print_member";
    private const int ReplaceLockId = 2;

    private string AnyNumberSql =>
        $"union_number IN {tables.JsonValues("@numbers")} OR student_number IN {tables.JsonValues("@numbers")}";

    /// <summary>
    /// Returns the surname and the last two characters of a number, to distinguish members with the same surname. The
    /// full number is hidden because a surname and a number are a member's only credentials.
    /// </summary>
    public static string GetLabel(PrintOwner member)
    {
        var number = member.UnionNumber ?? member.StudentNumber;
        var suffix = number is { Length: > 4 } ? number[^2..] : "";
        return $"{member.Surname} …{suffix}";
    }

    /// <summary>Adds a member and returns the new ID.</summary>
    /// <returns>Null if a number is taken, or a member with the same surname has it in another format.</returns>
    public async Task<long?> AddAsync(NewMember member, CancellationToken cancellationToken)
    {
        foreach (var number in new[] { member.UnionNumber, member.StudentNumber }.OfType<string>())
        {
            if (await FindAsync(member.Surname, number, students: true, cancellationToken) is not null)
            {
                return null;
            }
        }

        var ids = await tables.WriteAsync(
            """
            INSERT INTO print_member (surname, union_number, student_number, search_key)
            VALUES (@Surname, @UnionNumber, @StudentNumber, @key)
            ON CONFLICT DO NOTHING RETURNING id
            """,
            new
            {
                member.Surname,
                member.UnionNumber,
                member.StudentNumber,
                key = GetSearchKey(member),
            },
            row => row.NumberOrNull(0),
            cancellationToken
        );
        return ids.FirstOrDefault();
    }

    /// <summary>Creates or replaces members by number, atomically.</summary>
    /// <remarks>A new row keeps the lowest ID of the rows that it replaces, because prints refer to IDs.</remarks>
    public async ValueTask ReplaceAsync(ImmutableArray<NewMember> members, CancellationToken cancellationToken)
    {
        string[] numbers =
        [
            .. members.SelectMany(member => (string?[])[member.UnionNumber, member.StudentNumber]).OfType<string>(),
        ];
        var known = await FindByNumberAsync(numbers, cancellationToken);
        var byUnion = known.ToLookup(old => NormalizeNumber(old.UnionNumber));
        var byStudent = known.ToLookup(old => NormalizeNumber(old.StudentNumber));
        var replaced = new HashSet<long>();
        var rows = members
            .Select(member =>
            {
                // Spreadsheets drop leading zeros, so 7 replaces 007 if the surname matches. Otherwise both are kept.
                var ids = FindReplacedIds(byUnion, member.UnionNumber, old => old.UnionNumber)
                    .Concat(FindReplacedIds(byStudent, member.StudentNumber, old => old.StudentNumber));
                var searchKey = GetSearchKey(member);
                return new
                {
                    Id = ids.Where(replaced.Add).Min(id => (long?)id),
                    member.Surname,
                    member.UnionNumber,
                    member.StudentNumber,
                    searchKey,
                };

                IEnumerable<long> FindReplacedIds(
                    ILookup<string?, PrintOwner> by,
                    string? number,
                    Func<PrintOwner, string?> getNumber
                ) =>
                    number is null
                        ? []
                        : by[NormalizeNumber(number)]
                            .Where(old => getNumber(old) == number || NameKey.AreSame(old.Surname, member.Surname))
                            .Select(old => old.Id);
            })
            .ToList();
        var items = tables.JsonRows(
            "@rows",
            "id bigint, surname text, union_number text, student_number text, search_key text"
        );
        var replacedRows = tables.JsonRows("@replaced", "id bigint");
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(ReplaceLockId)} DELETE FROM print_member WHERE id IN (SELECT id FROM {replacedRows})
              OR union_number IN (SELECT union_number FROM {items})
              OR student_number IN (SELECT student_number FROM {items});
            INSERT INTO print_member (id, surname, union_number, student_number, search_key)
            SELECT id, surname, union_number, student_number, search_key FROM {items} WHERE id IS NOT NULL;
            INSERT INTO print_member (surname, union_number, student_number, search_key)
            SELECT surname, union_number, student_number, search_key FROM {items} WHERE id IS NULL
            """,
            new
            {
                replaced = JsonSerializer.Serialize(replaced.Select(id => new { id })),
                rows = ColumnTypes.Json(rows),
            },
            cancellationToken
        );
    }

    /// <summary>Returns the member with this surname and number, or null.</summary>
    /// <param name="number">A union or student number in uppercase. A union number match takes precedence.</param>
    /// <param name="students">Whether to include members who have no union number.</param>
    public async ValueTask<PrintOwner?> FindAsync(
        string surname,
        string number,
        bool students,
        CancellationToken cancellationToken
    )
    {
        var candidates = await FindByNumberAsync(number, cancellationToken);
        return candidates
            .Where(member => NameKey.AreSame(member.Surname, surname) && (students || member.UnionNumber is not null))
            .MinBy(Rank);

        int Rank(PrintOwner member)
        {
            if (member.UnionNumber == number)
            {
                return 0;
            }

            return member.StudentNumber == number ? 1 : 2;
        }
    }

    /// <summary>Returns a page of members, ordered by ID.</summary>
    /// <param name="after">The cursor. Only members with a greater ID are returned.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    public ValueTask<ImmutableArray<PrintOwner>> ListAsync(
        long after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{SelectSql} WHERE id > @after ORDER BY id LIMIT @limit",
            new { after, limit },
            Read,
            cancellationToken
        );

    /// <summary>Returns the members with these IDs. Unknown IDs are ignored.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> ListAsync(
        IEnumerable<long> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{SelectSql} WHERE id IN (SELECT id FROM {tables.JsonRows("@rows", "id bigint")})",
            new { rows = JsonSerializer.Serialize(ids.Select(id => new { id })) },
            Read,
            cancellationToken
        );

    /// <summary>Searches by parts of surnames and numbers, ignoring leading zeros. Sorts by surname.</summary>
    public Task<ListPage<PrintOwner>> SearchAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            new("id, surname, union_number, student_number", "print_member", "search_key, id")
            {
                SearchKey = "search_key",
                Sorts = { ["surname"] = "search_key", ["unionNumber"] = "union_number" },
            },
            query with
            {
                Search = string.Join(
                    ' ',
                    (query.Search ?? "").Split(' ').Select(word => NormalizeNumber(word) is [_, ..] key ? key : word)
                ),
            },
            parameters: null,
            Read,
            cancellationToken
        );

    /// <summary>Backfills, in batches, the search keys of members created before that column existed.</summary>
    public async Task FillSearchKeysAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var members = await tables.ListAsync(
                $"{SelectSql} WHERE search_key = '' LIMIT 1000",
                parameters: null,
                Read,
                cancellationToken
            );
            if (members.IsEmpty)
            {
                return;
            }

            var rows = members.Select(member => new
            {
                member.Id,
                Filled = GetSearchKey(new(member.Surname, member.UnionNumber, member.StudentNumber)),
            });

            // Comparing the length keeps SQLite from scanning the index entries of all empty keys.
            await tables.WriteAsync(
                $"""
                UPDATE print_member SET search_key = item.filled FROM {tables.JsonRows(
                    "@rows",
                    "id bigint, filled text"
                )}
                WHERE print_member.id = item.id AND length(search_key) = 0
                """,
                new { rows = ColumnTypes.Json(rows) },
                cancellationToken
            );
        }
    }

    public async ValueTask<bool> DeleteAsync(long id, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM print_member WHERE id = @id", new { id }, cancellationToken) > 0;

    /// <summary>Deletes the members that <see cref="FindIdsAsync"/> finds. Returns false if there are none.</summary>
    public async ValueTask<bool> DeleteAsync(string number, CancellationToken cancellationToken)
    {
        var isDeleted = false;
        foreach (var id in await FindIdsAsync(number, cancellationToken))
        {
            isDeleted |= await DeleteAsync(id, cancellationToken);
        }

        return isDeleted;
    }

    /// <summary>Returns the IDs of members with exactly this number, or else of a unique normalized match.</summary>
    public async ValueTask<List<long>> FindIdsAsync(string number, CancellationToken cancellationToken)
    {
        var similar = await FindByNumberAsync(number, cancellationToken);
        if (similar is [var only])
        {
            return [only.Id];
        }

        var exact = similar.Where(member => member.UnionNumber == number || member.StudentNumber == number);
        return [.. exact.Select(member => member.Id)];
    }

    private ValueTask<ImmutableArray<PrintOwner>> FindByNumberAsync(
        string number,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            {SelectSql} WHERE {NormalizeSql("union_number")} = @key OR {NormalizeSql("student_number")} = @key
              OR union_number = @number OR student_number = @number
            """,
            new { number, key = NormalizeNumber(number) },
            Read,
            cancellationToken
        );

    /// <summary>Returns the members who have one of these numbers, ignoring spaces, dashes and leading zeros.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> FindByNumberAsync(
        string[] numbers,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            {SelectSql} WHERE {NormalizeSql("union_number")} IN {tables.JsonValues("@keys")}
              OR {NormalizeSql("student_number")} IN {tables.JsonValues("@keys")} OR {AnyNumberSql}
            """,
            new
            {
                numbers = JsonSerializer.Serialize(numbers),
                keys = JsonSerializer.Serialize(numbers.Select(NormalizeNumber)),
            },
            Read,
            cancellationToken
        );

    private static string GetSearchKey(NewMember member)
    {
        var surname = NameKey.From(member.Surname);
        var unionNumber = NameKey.From(member.UnionNumber ?? "");
        var studentNumber = NameKey.From(member.StudentNumber ?? "");
        return ColumnText.Truncate($"{surname} {unionNumber} {studentNumber}");
    }

    /// <summary>Removes white space, dashes, invisible format characters and leading zeros from a number.</summary>
    public static string? NormalizeNumber(string? number)
    {
        if (number is null)
        {
            return null;
        }

        var significant = number.Where(character =>
            !char.IsWhiteSpace(character)
            && char.GetUnicodeCategory(character) is not (UnicodeCategory.DashPunctuation or UnicodeCategory.Format)
        );
        return string.Concat(significant).TrimStart('0');
    }

    /// <summary>Returns the SQL counterpart of <see cref="NormalizeNumber"/>. It must match the expression indexes.</summary>
    private static string NormalizeSql(string column) => $"ltrim(replace(replace({column}, ' ', ''), '-', ''), '0')";

    private static PrintOwner Read(DbDataReader row) =>
        new(row.GetInt64(0), row.GetString(1), row.TextOrNull(2), row.TextOrNull(3));
}

/// <summary>Tracks the number and size of stored files per member and per IP address, for storage quotas.</summary>
internal sealed class StorageUsageStore(Tables tables, TimeProvider time)
{
    /// <summary>Records an entry and returns the resulting totals for its member and its IP address.</summary>
    /// <remarks>An existing entry is updated, but an unfinished upload never extends its expiry.</remarks>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public async ValueTask<StorageUsage> RecordAsync(StorageUsageEntry file, CancellationToken cancellationToken)
    {
        await tables.WriteAsync(
            """
            INSERT INTO print_kept (id, file, member, address, bytes, until, upload_key)
            VALUES (@Id, @File, @Member, @Address, @Bytes, @Until, @UploadKey)
            ON CONFLICT (id) DO UPDATE SET bytes = excluded.bytes, upload_key = excluded.upload_key,
              until = CASE WHEN excluded.upload_key IS NULL THEN excluded.until ELSE print_kept.until END
            """,
            file,
            cancellationToken
        );

        // Sum after the insert, so that the last of several concurrent uploads sees all of them.
        var totals = await tables.FindAsync(
            $"SELECT {UsageSql("member")}, {UsageSql("address")} FROM print_kept own WHERE id = @Id",
            new { file.Id, now = time.GetUtcNow() },
            row => new StorageUsage(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3)),
            cancellationToken
        );
        return totals!;
    }

    /// <summary>Deletes one entry or the entries of one file, and purges all expired entries.</summary>
    /// <remarks>Unfinished uploads of a deleted file still occupy the disk, so their entries stay.</remarks>
    public async ValueTask RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_kept WHERE id = @id OR (file = @id AND upload_key IS NULL) OR until < @now",
            new { id, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Makes the earlier uploads with the same key expire within <paramref name="grace"/>.</summary>
    /// <returns>Whether any of them still counts against the quota.</returns>
    public async ValueTask<bool> SupersedeAsync(
        StorageUsageEntry upload,
        TimeSpan grace,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var count = await tables.WriteAsync(
            """
            UPDATE print_kept SET until = CASE WHEN until < @soon THEN until ELSE @soon END
            WHERE upload_key = @UploadKey AND id <> @Id AND until < @Until AND until > @now
            """,
            new
            {
                upload.Id,
                upload.UploadKey,
                upload.Until,
                now,
                soon = now + grace,
            },
            cancellationToken
        );
        return count > 0;
    }

    /// <summary>Returns whether an unfinished upload has neither been superseded nor expired.</summary>
    public ValueTask<bool> IsCurrentAsync(StorageUsageEntry upload, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT 1 FROM print_kept WHERE id = @Id AND until = @Until AND until > @now",
            new
            {
                upload.Id,
                upload.Until,
                now = time.GetUtcNow(),
            },
            static _ => true,
            cancellationToken
        );

    private static string UsageSql(string owner) =>
        $"""
            (SELECT count(DISTINCT file) FROM print_kept WHERE {owner} = own.{owner} AND until > @now),
            (SELECT CAST(coalesce(sum(bytes), 0) AS bigint) FROM print_kept
              WHERE {owner} = own.{owner} AND until > @now)
            """;
}

/// <summary>Finds files by scanning the grain state table, so that reserving a PIN needs no index write.</summary>
internal sealed class PrintFileScanner(OrleansDatabase database, TimeProvider time)
{
    private static readonly JsonStateSerializer s_serializer = new();

    public Task<ImmutableArray<string>> ListExpiredAsync(CancellationToken cancellationToken) =>
        ListAsync(file => file.ExpiresAt <= time.GetUtcNow(), cancellationToken);

    /// <summary>Returns the PINs of the files that match a predicate.</summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public async Task<ImmutableArray<string>> ListAsync(
        Func<StoredPrintFile, bool> predicate,
        CancellationToken cancellationToken
    )
    {
        var pins = ImmutableArray.CreateBuilder<string>();
        await using var connection = await database.Source.OpenConnectionAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = $"""
            SELECT key, payload FROM grain_state
            WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = '{PrintFileState.Name}'
            """;
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            if (Parse(rows.GetString(1)) is { } file && predicate(file))
            {
                pins.Add(rows.GetString(0).Split(':')[1]);
            }
        }

        return pins.DrainToImmutable();
    }

    private static StoredPrintFile? Parse(string state)
    {
        try
        {
            return s_serializer.Deserialize<PrintFileState>(BinaryData.FromString(state)).File;
        }
        catch (JsonException)
        {
            // Skip corrupt state, which the grain cannot load either.
            return null;
        }
    }
}

/// <summary>The grouping of print statistics.</summary>
public enum PrintSumBy
{
    /// <summary>By day in the organisation's time zone. The key is a date such as 2026-11-23.</summary>
    Day = 0,

    /// <summary>By member. The key is the member's ID, or null for files without an owner.</summary>
    Member = 1,

    /// <summary>By terminal. The key is the terminal's ID.</summary>
    Terminal = 2,
}

/// <summary>The number of prints and sheets in one group of the statistics.</summary>
internal sealed record PrintSum(string? Key, long Prints, long Sheets);

/// <summary>An entry in the print log.</summary>
/// <param name="Id">The print's ID, which deduplicates the entry.</param>
/// <param name="Member">The owner's member ID, or null.</param>
internal sealed record PrintFact(Guid Id, Guid File, long? Member, string Terminal, DateTimeOffset At, int Sheets);

/// <summary>A member to add. The surname and the numbers are in uppercase.</summary>
internal sealed record NewMember(string Surname, string? UnionNumber, string? StudentNumber);

/// <summary>
/// An entry that counts against the storage quotas. A file can have several entries: their sizes are added up, but the
/// file counts only once.
/// </summary>
/// <param name="Member">The owner's member ID, or null.</param>
/// <param name="Address">The uploader's IP address, or null if the per-address quota does not apply.</param>
/// <param name="Bytes">The size in bytes, or 0 before the upload.</param>
/// <param name="Until">When the entry expires.</param>
/// <param name="UploadKey">Set while the upload is unfinished. An upload and its retries have the same key.</param>
internal sealed record StorageUsageEntry(
    Guid Id,
    Guid File,
    long? Member,
    string? Address,
    long Bytes,
    DateTimeOffset Until,
    string? UploadKey = null
);

/// <summary>The storage used by one member and by one IP address.</summary>
internal sealed record StorageUsage(long MemberFiles, long MemberBytes, long AddressFiles, long AddressBytes);

/// <summary>Stores the content of uploaded files where every process can access it.</summary>
internal interface IFileStore
{
    /// <summary>This process's folder for uploads in progress. A disk-based store keeps it on the same disk.</summary>
    string Spool { get; }

    /// <summary>Moves a spooled file into the store under a new, unique name.</summary>
    /// <remarks>The content is durable when the task completes, and must not be opened before then.</remarks>
    ValueTask SaveAsync(string name, string path, CancellationToken cancellationToken);

    /// <summary>Opens stored content. Returns null if it does not exist.</summary>
    ValueTask<Stream?> OpenAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes stored content if it exists.</summary>
    ValueTask DeleteAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes content saved before a given time, and spooled files left by an earlier run.</summary>
    /// <returns>The number of deleted items.</returns>
    ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken);
}
