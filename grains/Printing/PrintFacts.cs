using System.Data.Common;
using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>What was printed: a log that only grows.</summary>
internal sealed class PrintFacts(Tables tables)
{
    private const string During = "at >= @since AND at < @until";

    /// <summary>Adds a print; one that is there already is not added again.</summary>
    public async ValueTask AddAsync(PrintFact fact, CancellationToken cancellationToken)
    {
        WebhookEvent[] events = [WebhookEvent.OfPrint(fact)];
        await tables.WriteAsync(
            $"""
            {WebhookQueue.Insert(tables, events)}
            INSERT INTO print_fact (id, file, member, terminal, at, sheets) VALUES (@Id, @File, @Member, @Terminal, @At, @Sheets)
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

    /// <summary>What was printed in a time, divided; the parts in the order of their keys, those without a key first.</summary>
    /// <param name="until">The first moment after it.</param>
    /// <param name="limit">How many parts at most, 1 to 100,000.</param>
    public async ValueTask<ImmutableArray<PrintSum>> SumAsync(
        PrintSumBy by,
        DateTimeOffset since,
        DateTimeOffset until,
        TimeZoneInfo zone,
        int limit,
        CancellationToken cancellationToken
    )
    {
        // SQLite knows no zones; the days of each are whole quarters of an hour
        const long quarter = 15 * TimeSpan.TicksPerMinute;
        var key = by switch
        {
            PrintSumBy.Day => $"at / {quarter}",
            PrintSumBy.Member => "member",
            _ => "terminal",
        };
        var sums = await tables.ListAsync(
            $"""
            SELECT CAST({key} AS text) AS name, count(*), CAST(sum(sheets) AS bigint) FROM print_fact
            WHERE {During} GROUP BY {key} ORDER BY {key} NULLS FIRST LIMIT @limit
            """,
            new
            {
                since,
                until,
                limit = by is PrintSumBy.Day ? limit * 100 : limit,
            },
            row => new PrintSum(row.TextOrNull(0), row.GetInt64(1), row.GetInt64(2)),
            cancellationToken
        );
        return by is not PrintSumBy.Day
            ? sums
            :
            [
                .. sums.GroupBy(sum =>
                        $"{zone.LocalOf(DateTimeOffset.UnixEpoch.AddTicks(long.Parse(sum.Key!) * quarter)):yyyy-MM-dd}"
                    )
                    .Select(day => new PrintSum(day.Key, day.Sum(sum => sum.Prints), day.Sum(sum => sum.Sheets)))
                    .Take(limit),
            ];
    }
}

/// <summary>Who may print. Texts are stored trimmed and in upper case; surnames are compared by <see cref="NameKey"/>.</summary>
internal sealed class MemberDirectory(Tables tables)
{
    private const string Columns = "SELECT id, surname, union_number, student_number FROM print_member";
    private const int Replacing = 2;

    private string AnyNumber =>
        $"union_number IN {tables.Each("@numbers")} OR student_number IN {tables.Each("@numbers")}";

    /// <summary>The surname and the end of a number, to tell namesakes apart: a surname and a whole number are all that a member prints by.</summary>
    public static string LabelOf(PrintOwner member) =>
        $"{member.Surname} …{((member.UnionNumber ?? member.StudentNumber) is { Length: > 4 } number ? number[^2..] : "")}";

    /// <summary>The id of the new member; null when one of the numbers is taken, or a namesake has it in another spelling.</summary>
    public async Task<long?> AddAsync(NewMember member, CancellationToken cancellationToken)
    {
        foreach (var number in new[] { member.UnionNumber, member.StudentNumber }.OfType<string>())
        {
            if (await FindAsync(member.Surname, number, students: true, cancellationToken) is not null)
            {
                return null;
            }
        }

        return (
            await tables.WriteAsync(
                """
                INSERT INTO print_member (surname, union_number, student_number, search_key) VALUES (@Surname, @UnionNumber, @StudentNumber, @key)
                ON CONFLICT DO NOTHING RETURNING id
                """,
                new
                {
                    member.Surname,
                    member.UnionNumber,
                    member.StudentNumber,
                    key = SearchKeyOf(member),
                },
                row => row.NumberOrNull(0),
                cancellationToken
            )
        ).FirstOrDefault();
    }

    /// <summary>Each has the id of the first member whose number it has: prints refer to ids.</summary>
    public async ValueTask ReplaceAsync(ImmutableArray<NewMember> members, CancellationToken cancellationToken)
    {
        string[] numbers =
        [
            .. members.SelectMany(member => (string?[])[member.UnionNumber, member.StudentNumber]).OfType<string>(),
        ];
        var known = await SimilarAsync(numbers, cancellationToken);
        var (byUnion, byStudent) = (
            known.ToLookup(old => KeyOf(old.UnionNumber)),
            known.ToLookup(old => KeyOf(old.StudentNumber))
        );
        var replaced = new HashSet<long>();
        var rows = members
            .Select(member =>
            {
                // a spreadsheet drops leading zeros: 7 replaces 007 of the same surname, and stands beside 007 of another
                var ids = Same(byUnion, member.UnionNumber, old => old.UnionNumber)
                    .Concat(Same(byStudent, member.StudentNumber, old => old.StudentNumber));
                var searchKey = SearchKeyOf(member);
                return new
                {
                    Id = ids.Where(replaced.Add).Min(id => (long?)id),
                    member.Surname,
                    member.UnionNumber,
                    member.StudentNumber,
                    searchKey,
                };

                IEnumerable<long> Same(
                    ILookup<string?, PrintOwner> by,
                    string? number,
                    Func<PrintOwner, string?> numberOf
                ) =>
                    number is null
                        ? []
                        : by[KeyOf(number)]
                            .Where(old => numberOf(old) == number || NameKey.AreSame(old.Surname, member.Surname))
                            .Select(old => old.Id);
            })
            .ToList();
        var items = tables.Rows(
            "@rows",
            "id bigint, surname text, union_number text, student_number text, search_key text"
        );
        await tables.WriteAsync(
            $"""
            {tables.OneAtATime(Replacing)} DELETE FROM print_member WHERE id IN (SELECT id FROM {tables.Rows(
                "@replaced",
                "id bigint"
            )})
              OR union_number IN (SELECT union_number FROM {items}) OR student_number IN (SELECT student_number FROM {items});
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

    /// <summary>The member with this surname and one of whose numbers is this one, or null.</summary>
    /// <param name="number">A union or student number in upper case; a union number comes first.</param>
    /// <param name="students">Whether members without a union number exist.</param>
    public async ValueTask<PrintOwner?> FindAsync(
        string surname,
        string number,
        bool students,
        CancellationToken cancellationToken
    ) =>
        (await SimilarAsync(number, cancellationToken))
            .Where(member => NameKey.AreSame(member.Surname, surname) && (students || member.UnionNumber is not null))
            .MinBy(member =>
                member.UnionNumber == number ? 0
                : member.StudentNumber == number ? 1
                : 2
            );

    /// <summary>Members by their ids.</summary>
    /// <param name="after">An id; that one and those before it are left out.</param>
    /// <param name="limit">1 to 1,000.</param>
    public ValueTask<ImmutableArray<PrintOwner>> ListAsync(
        long after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{Columns} WHERE id > @after ORDER BY id LIMIT @limit",
            new { after, limit },
            Read,
            cancellationToken
        );

    /// <summary>Those of these members that are there.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> ListAsync(
        IEnumerable<long> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{Columns} WHERE id IN (SELECT id FROM {tables.Rows("@rows", "id bigint")})",
            new { rows = JsonSerializer.Serialize(ids.Select(id => new { id })) },
            Read,
            cancellationToken
        );

    /// <summary>Members by parts of their surnames and numbers, whatever their leading zeros, in the order of their surnames.</summary>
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
                    (query.Search ?? "").Split(' ').Select(word => KeyOf(word) is [_, ..] key ? key : word)
                ),
            },
            parameters: null,
            Read,
            cancellationToken
        );

    /// <summary>Makes the members of an earlier version searchable.</summary>
    public async Task FillSearchKeysAsync(CancellationToken cancellationToken)
    {
        while (
            await tables.ListAsync(
                $"{Columns} WHERE search_key = '' LIMIT 1000",
                parameters: null,
                Read,
                cancellationToken
            )
                is [_, ..] members
        )
        {
            var rows = members.Select(member => new
            {
                member.Id,
                Filled = SearchKeyOf(new(member.Surname, member.UnionNumber, member.StudentNumber)),
            });
            // by length, or SQLite walks the index of all empty keys
            await tables.WriteAsync(
                $"""
                UPDATE print_member SET search_key = item.filled FROM {tables.Rows("@rows", "id bigint, filled text")}
                WHERE print_member.id = item.id AND length(search_key) = 0
                """,
                new { rows = ColumnTypes.Json(rows) },
                cancellationToken
            );
        }
    }

    public async ValueTask<bool> DeleteAsync(long id, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM print_member WHERE id = @id", new { id }, cancellationToken) > 0;

    /// <summary>Deletes the members that <see cref="FindIdsAsync"/> finds; false when there are none.</summary>
    public async ValueTask<bool> DeleteAsync(string number, CancellationToken cancellationToken)
    {
        var isDeleted = false;
        foreach (var id in await FindIdsAsync(number, cancellationToken))
        {
            isDeleted |= await DeleteAsync(id, cancellationToken);
        }

        return isDeleted;
    }

    /// <summary>The members that have this number, or else the only one who has it in another spelling.</summary>
    public async ValueTask<List<long>> FindIdsAsync(string number, CancellationToken cancellationToken)
    {
        var similar = await SimilarAsync(number, cancellationToken);
        return similar is [var only]
            ? [only.Id]
            :
            [
                .. similar
                    .Where(member => member.UnionNumber == number || member.StudentNumber == number)
                    .Select(member => member.Id),
            ];
    }

    private ValueTask<ImmutableArray<PrintOwner>> SimilarAsync(string number, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"{Columns} WHERE {Key("union_number")} = @key OR {Key("student_number")} = @key OR union_number = @number OR student_number = @number",
            new { number, key = KeyOf(number) },
            Read,
            cancellationToken
        );

    /// <summary>The members who have one of these numbers, however it is written.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> SimilarAsync(string[] numbers, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"{Columns} WHERE {Key("union_number")} IN {tables.Each("@keys")} OR {Key("student_number")} IN {tables.Each("@keys")} OR {AnyNumber}",
            new { numbers = JsonSerializer.Serialize(numbers), keys = JsonSerializer.Serialize(numbers.Select(KeyOf)) },
            Read,
            cancellationToken
        );

    private static string SearchKeyOf(NewMember member) =>
        ColumnText.Cut(
            $"{NameKey.Of(member.Surname)} {NameKey.Of(member.UnionNumber ?? "")} {NameKey.Of(member.StudentNumber ?? "")}"
        );

    /// <summary>A number without blanks, dashes and leading zeros.</summary>
    public static string? KeyOf(string? number) =>
        number is null
            ? null
            : string.Concat(
                    number.Where(character =>
                        !char.IsWhiteSpace(character)
                        && char.GetUnicodeCategory(character)
                            is not (UnicodeCategory.DashPunctuation or UnicodeCategory.Format)
                    )
                )
                .TrimStart('0');

    /// <summary>The same in SQL, as the indexes have it.</summary>
    private static string Key(string column) => $"ltrim(replace(replace({column}, ' ', ''), '-', ''), '0')";

    private static PrintOwner Read(DbDataReader row) =>
        new(row.GetInt64(0), row.GetString(1), row.TextOrNull(2), row.TextOrNull(3));
}

/// <summary>How much is kept for each member and for each address that files come from.</summary>
internal sealed class KeptFiles(Tables tables, TimeProvider time)
{
    /// <summary>Notes a file or a content of it, and answers what its member and its address have with it.</summary>
    /// <remarks>An existing note is updated, but an unfinished upload never extends its expiry.</remarks>
    /// <exception cref="IOException">The database did not answer.</exception>
    public async ValueTask<KeptSum> KeepAsync(KeptFile file, CancellationToken cancellationToken)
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
        // after it is stored, so that of many that come at once the last see them all
        return (
            await tables.FindAsync(
                $"SELECT {Sum("member")}, {Sum("address")} FROM print_kept own WHERE id = @Id",
                new { file.Id, now = time.GetUtcNow() },
                row => new KeptSum(row.GetInt64(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3)),
                cancellationToken
            )
        )!;
    }

    /// <summary>A file is kept no more, or one note of it.</summary>
    /// <remarks>Unfinished uploads of a deleted file still occupy the disk, so their notes stay.</remarks>
    public async ValueTask ForgetAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_kept WHERE id = @id OR (file = @id AND upload_key IS NULL) OR until < @now",
            new { id, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Makes the earlier uploads with the same key expire within <paramref name="grace"/>.</summary>
    /// <returns>Whether any of them still counts.</returns>
    public async ValueTask<bool> SupersedeAsync(KeptFile upload, TimeSpan grace, CancellationToken cancellationToken)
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

    /// <summary>Whether an unfinished upload has neither been superseded nor expired.</summary>
    public ValueTask<bool> IsCurrentAsync(KeptFile upload, CancellationToken cancellationToken) =>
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

    private static string Sum(string owner) =>
        $"(SELECT count(DISTINCT file) FROM print_kept WHERE {owner} = own.{owner} AND until > @now), "
        + $"(SELECT CAST(coalesce(sum(bytes), 0) AS bigint) FROM print_kept WHERE {owner} = own.{owner} AND until > @now)";
}

/// <summary>Looks through the state of all files: whoever registers one shall write nothing more for it.</summary>
internal sealed class StoredFiles(OrleansDatabase database, TimeProvider time)
{
    private static readonly JsonStateSerializer s_state = new();

    public Task<ImmutableArray<string>> ListExpiredAsync(CancellationToken cancellationToken) =>
        ListAsync(file => file.ExpiresAt <= time.GetUtcNow(), cancellationToken);

    /// <summary>The pins of the files that are wanted.</summary>
    /// <exception cref="IOException">The database did not answer.</exception>
    public async Task<ImmutableArray<string>> ListAsync(
        Func<StoredPrintFile, bool> isWanted,
        CancellationToken cancellationToken
    )
    {
        var pins = ImmutableArray.CreateBuilder<string>();
        await using var connection = await database.Source.OpenConnectionAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText =
            $"SELECT key, payload FROM grain_state WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = '{PrintFileState.Name}'";
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            if (Parse(rows.GetString(1)) is { } file && isWanted(file))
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
            return s_state.Deserialize<PrintFileState>(BinaryData.FromString(state)).File;
        }
        catch (JsonException)
        {
            // its grain cannot read it, either
            return null;
        }
    }
}

/// <summary>How prints are divided.</summary>
public enum PrintSumBy
{
    /// <summary>By day in the organisation's zone; the key is such as 2026-11-23.</summary>
    Day = 0,

    /// <summary>By member; the key is the member's id, or null where a file is nobody's.</summary>
    Member = 1,

    /// <summary>By terminal; the key is the terminal's id.</summary>
    Terminal = 2,
}

/// <summary>A part of what was printed.</summary>
internal sealed record PrintSum(string? Key, long Prints, long Sheets);

/// <summary>A print.</summary>
/// <param name="Id">Its id, by which it is counted once.</param>
/// <param name="Member">The owner's id, or null.</param>
internal sealed record PrintFact(Guid Id, Guid File, long? Member, string Terminal, DateTimeOffset At, int Sheets);

/// <summary>A member to put in; name and numbers are in upper case.</summary>
internal sealed record NewMember(string Surname, string? UnionNumber, string? StudentNumber);

/// <summary>A file that is kept, or will be. One file may have several notes: its contents count together, and it counts once.</summary>
/// <param name="Member">The owner's id, or null.</param>
/// <param name="Address">Where it came from, or null when that does not count.</param>
/// <param name="Bytes">Its size; 0 before the upload.</param>
/// <param name="Until">When it is forgotten by itself.</param>
/// <param name="UploadKey">Set while the upload is unfinished. An upload and its retries have the same key.</param>
internal sealed record KeptFile(
    Guid Id,
    Guid File,
    long? Member,
    string? Address,
    long Bytes,
    DateTimeOffset Until,
    string? UploadKey = null
);

/// <summary>What somebody has kept.</summary>
internal sealed record KeptSum(long MemberFiles, long MemberBytes, long AddressFiles, long AddressBytes);

/// <summary>Where uploaded contents lie, reached by every process.</summary>
internal interface IFileStore
{
    /// <summary>A folder of this process for contents that are being received; on the same disk as the store, where it has one.</summary>
    string Spool { get; }

    /// <summary>Takes a file of the spool under a name that nobody has; durable when the task completes, and only then to be opened.</summary>
    ValueTask SaveAsync(string name, string path, CancellationToken cancellationToken);

    /// <summary>A content, or null.</summary>
    ValueTask<Stream?> OpenAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes a content, if it is there.</summary>
    ValueTask DeleteAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes contents saved before a time, and what an earlier life of this process left in the spool.</summary>
    /// <returns>How many there were.</returns>
    ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken);
}
