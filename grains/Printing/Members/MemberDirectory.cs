namespace Actors.Printing;

/// <summary>Stores the members who are allowed to print.</summary>
/// <remarks>Values are stored trimmed and in uppercase. Surnames are compared with <see cref="NameKey"/>.</remarks>
public sealed class MemberDirectory(Tables tables)
{
    private const string SelectSql = "SELECT id, surname, union_number, student_number FROM print_member";
    private const int ReplaceLockId = 2;

    private string ExactNumberMatchSql =>
        $"union_number IN {tables.JsonValuesSql("@numbers")} OR student_number IN {tables.JsonValuesSql("@numbers")}";

    /// <summary>
    /// Returns a display name for a member: the surname and the last two characters of the member's number.
    /// </summary>
    /// <remarks>
    /// The rest of the number is hidden, because the surname and number are the member's only credentials.
    /// </remarks>
    public static string GetDisplayName(PrintOwner member)
    {
        var number = member.UnionNumber ?? member.StudentNumber;
        var suffix = number is { Length: > 4 } ? number[^2..] : "";
        return $"{member.Surname} …{suffix}";
    }

    /// <summary>Adds a member and returns the new ID.</summary>
    /// <returns>
    /// Null if another member has the same union or student number. For a member with the same surname, numbers that
    /// differ only in spaces, dashes or leading zeros count as the same.
    /// </returns>
    public async Task<long?> AddAsync(NewMember member, CancellationToken cancellationToken)
    {
        foreach (var number in new[] { member.UnionNumber, member.StudentNumber }.OfType<string>())
        {
            if (await FindAsync(member.Surname, number, includeStudents: true, cancellationToken) is not null)
            {
                return null;
            }
        }

        var ids = await tables.WriteAsync<long?>(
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
            cancellationToken
        );
        return ids.FirstOrDefault();
    }

    /// <summary>
    /// Adds members in one transaction. Each replaces any existing member who has the same union or student number.
    /// </summary>
    /// <remarks>
    /// A new member keeps the ID of the member it replaces, so that the print log still refers to the same person. If
    /// it replaces several members, it keeps the lowest ID.
    /// </remarks>
    public async ValueTask AddOrReplaceAsync(ImmutableArray<NewMember> members, CancellationToken cancellationToken)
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
                // Spreadsheets drop leading zeros, so treat 7 and 007 as the same member's number, but only if the
                // surnames match too.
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
        var items = tables.JsonRowsSql(
            "@rows",
            "id bigint, surname text, union_number text, student_number text, search_key text"
        );
        var replacedRows = tables.JsonRowsSql("@replaced", "id bigint");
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
                rows = ColumnTypes.ToJson(rows),
            },
            cancellationToken
        );
    }

    /// <summary>Returns the member with this surname and number, or null.</summary>
    /// <param name="number">A union or student number in uppercase. A union number match takes precedence.</param>
    /// <param name="includeStudents">Whether to include members who have no union number.</param>
    public async ValueTask<PrintOwner?> FindAsync(
        string surname,
        string number,
        bool includeStudents,
        CancellationToken cancellationToken
    )
    {
        var candidates = await FindByNumberAsync(number, cancellationToken);
        return candidates
            .Where(member =>
                NameKey.AreSame(member.Surname, surname) && (includeStudents || member.UnionNumber is not null)
            )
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
        tables.ListAsync<PrintOwner>(
            $"{SelectSql} WHERE id > @after ORDER BY id LIMIT @limit",
            new { after, limit },
            cancellationToken
        );

    /// <summary>Returns the members with these IDs. Unknown IDs are ignored.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> ListAsync(
        IEnumerable<long> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PrintOwner>(
            $"{SelectSql} WHERE id IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})",
            new { rows = JsonSerializer.Serialize(ids.Select(id => new { id })) },
            cancellationToken
        );

    /// <summary>
    /// Searches members by part of a surname or number, ignoring leading zeros. Sorts by surname by default.
    /// </summary>
    public Task<ListPage<PrintOwner>> SearchAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync<PrintOwner>(
            new("id, surname, union_number, student_number", "print_member", "search_key, id")
            {
                NameSearchSql = "search_key",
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
            cancellationToken
        );

    /// <summary>
    /// Fills in the <c>search_key</c> column, in batches, for members created before that column existed.
    /// </summary>
    internal async Task FillSearchKeysAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var members = await tables.ListAsync<PrintOwner>(
                $"{SelectSql} WHERE search_key = '' LIMIT 1000",
                parameters: null,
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

            // Keep length(search_key) = 0. With search_key = '', SQLite would scan every row that has an empty key,
            // instead of looking up the rows by ID.
            await tables.WriteAsync(
                $"""
                UPDATE print_member SET search_key = item.filled FROM {tables.JsonRowsSql(
                    "@rows",
                    "id bigint, filled text"
                )}
                WHERE print_member.id = item.id AND length(search_key) = 0
                """,
                new { rows = ColumnTypes.ToJson(rows) },
                cancellationToken
            );
        }
    }

    public async ValueTask<bool> DeleteAsync(long id, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM print_member WHERE id = @id", new { id }, cancellationToken) > 0;

    /// <summary>Deletes the members with this union or student number. Returns false if there are none.</summary>
    public async ValueTask<bool> DeleteAsync(string number, CancellationToken cancellationToken)
    {
        var isDeleted = false;
        foreach (var id in await FindIdsByNumberAsync(number, cancellationToken))
        {
            isDeleted |= await DeleteAsync(id, cancellationToken);
        }

        return isDeleted;
    }

    /// <summary>
    /// Returns the IDs of the members with this union or student number. A number that differs only in spaces, dashes
    /// or leading zeros also matches, but only if it identifies a single member.
    /// </summary>
    public async ValueTask<List<long>> FindIdsByNumberAsync(string number, CancellationToken cancellationToken)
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
        tables.ListAsync<PrintOwner>(
            $"""
            {SelectSql} WHERE {NormalizeNumberSql("union_number")} = @key OR {NormalizeNumberSql(
                "student_number"
            )} = @key
              OR union_number = @number OR student_number = @number
            """,
            new { number, key = NormalizeNumber(number) },
            cancellationToken
        );

    /// <summary>Returns the members who have one of these numbers, ignoring spaces, dashes and leading zeros.</summary>
    public ValueTask<ImmutableArray<PrintOwner>> FindByNumberAsync(
        string[] numbers,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PrintOwner>(
            $"""
            {SelectSql} WHERE {NormalizeNumberSql("union_number")} IN {tables.JsonValuesSql("@keys")}
              OR {NormalizeNumberSql("student_number")} IN {tables.JsonValuesSql("@keys")} OR {ExactNumberMatchSql}
            """,
            new
            {
                numbers = JsonSerializer.Serialize(numbers),
                keys = JsonSerializer.Serialize(numbers.Select(NormalizeNumber)),
            },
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

    /// <summary>
    /// Returns the SQL equivalent of <see cref="NormalizeNumber"/>. It must be identical to the expression in the
    /// indexes on <c>print_member</c>, or the database does not use them.
    /// </summary>
    private static string NormalizeNumberSql(string column) =>
        $"ltrim(replace(replace({column}, ' ', ''), '-', ''), '0')";
}
