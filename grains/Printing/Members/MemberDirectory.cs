namespace Actors.Printing;

/// <summary>Stores the members who are allowed to print.</summary>
/// <remarks>Values are stored trimmed and in uppercase. Surnames are compared with <see cref="NameKey"/>.</remarks>
public sealed class MemberDirectory(Tables tables, QuotaStore quotas, TimeProvider time)
{
    private const string SelectSql = "SELECT id, surname, union_number, student_number FROM print_member";

    private const string SelectListedSql = """
        SELECT id, surname, union_number, student_number, last_day
        FROM print_member LEFT JOIN print_limit ON print_limit.member = print_member.id
        """;

    /// <summary>A group that is removed while a member is saved counts as removed afterwards.</summary>
    private const string InsertMembershipSql = """
        INSERT INTO print_limit (member, group_id, last_day)
        SELECT id, (SELECT id FROM print_group WHERE id = @groupId AND name_key IS NOT NULL), @lastDay FROM print_member
        """;

    private string ExactNumberMatchSql =>
        $"union_number IN {tables.JsonValuesSql("@numbers")} OR student_number IN {tables.JsonValuesSql("@numbers")}";

    /// <summary>
    /// Returns a display name for a member: the surname and the last two characters of the member's number.
    /// </summary>
    /// <remarks>
    /// The rest of the number is hidden, because the surname and number are the member's only credentials. A short
    /// number is hidden entirely. Its padding does not count, because <c>0000042</c> also signs in as <c>42</c>.
    /// </remarks>
    public static string GetDisplayName(PrintOwner member)
    {
        var number = member.UnionNumber ?? member.StudentNumber;
        var suffix = NormalizeNumber(number) is { Length: > 4 } ? number![^2..] : "";
        return $"{member.Surname} …{suffix}";
    }

    /// <summary>Adds a member without a group or a last day.</summary>
    public Task<long?> AddAsync(NewMember member, CancellationToken cancellationToken) =>
        AddAsync(member, membership: null, cancellationToken);

    /// <summary>Adds a member and returns the new ID.</summary>
    /// <returns>Null if another member has one of the numbers, ignoring spaces, dashes and leading zeros.</returns>
    public Task<long?> AddAsync(NewMember member, Membership? membership, CancellationToken cancellationToken) =>
        InsertAsync(member, membership, former: null, cancellationToken);

    /// <summary>Adds another person in place of a member, and returns the new ID. She inherits nothing.</summary>
    /// <remarks>The former member leaves the list without an erasure, so her PINs work until they expire.</remarks>
    /// <returns>Null if a third member has one of the numbers.</returns>
    public Task<long?> ReplaceAsync(
        PrintOwner former,
        NewMember member,
        Membership? membership,
        CancellationToken cancellationToken
    ) => InsertAsync(member, membership, former, cancellationToken);

    /// <summary>Changes a member's surname and numbers.</summary>
    public Task<bool> UpdateAsync(PrintOwner old, NewMember member, CancellationToken cancellationToken) =>
        UpdateAsync(old, member, membership: null, cancellationToken);

    /// <summary>Changes a member's surname, numbers and, unless it is null, membership.</summary>
    /// <returns>False if another member has one of the numbers, or if the member no longer exists.</returns>
    public async Task<bool> UpdateAsync(
        PrintOwner old,
        NewMember member,
        Membership? membership,
        CancellationToken cancellationToken
    )
    {
        if (await IsNumberTakenAsync(member, old, cancellationToken))
        {
            return false;
        }

        var update = new SqlStatement(
            $"""
            UPDATE print_member
            SET surname = @Surname, union_number = @UnionNumber, student_number = @StudentNumber, search_key = @key,
              has_imported_numbers = has_imported_numbers AND union_number IS NOT DISTINCT FROM @UnionNumber
                AND student_number IS NOT DISTINCT FROM @StudentNumber
            WHERE id = @Id AND NOT EXISTS (SELECT 1 FROM print_member other
              WHERE other.id <> @Id AND (other.union_number = @UnionNumber OR other.student_number = @StudentNumber))
            RETURNING id;
            {InsertMembershipSql}
            WHERE @hasMembership AND id = @Id
              AND union_number IS NOT DISTINCT FROM @UnionNumber AND student_number IS NOT DISTINCT FROM @StudentNumber
            ON CONFLICT (member) DO UPDATE SET group_id = excluded.group_id, last_day = excluded.last_day
            """,
            new
            {
                old.Id,
                member.Surname,
                member.UnionNumber,
                member.StudentNumber,
                key = GetSearchKey(member),
                hasMembership = membership is not null,
                groupId = membership?.Group,
                lastDay = membership?.LastDay,
            }
        );
        var updated = await tables.WriteAsync<long>(
            [tables.Lock(AdvisoryLock.PrintMembers), MemberJournal.Close(tables, [old.Id]), update],
            cancellationToken
        );
        return !updated.IsEmpty;
    }

    /// <summary>
    /// Adds members in one transaction. Each replaces any existing member who has the same union or student number.
    /// </summary>
    /// <remarks>
    /// <see cref="MemberSuccession"/> decides who keeps an ID. The other members who are replaced leave the list. They
    /// are not erased, because they are often the same person, whose PINs must keep working.
    /// </remarks>
    /// <param name="zone">The time zone of the limits' days and months.</param>
    public async ValueTask AddOrReplaceAsync(
        ImmutableArray<NewMember> members,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        // Lookups and statements take a batch each, because the JSON of a whole list would not fit into a small heap.
        var numbers = members.SelectMany(member => (string?[])[member.UnionNumber, member.StudentNumber]);
        var known = new HashSet<PrintOwner>();
        foreach (var batch in numbers.OfType<string>().Chunk(BulkWriteSize.Large))
        {
            known.UnionWith(await FindByNumberAsync(batch, cancellationToken));
        }

        var succession = MemberSuccession.Plan(members, [.. known]);
        var rows = members.Select(
            (member, index) =>
                new
                {
                    Id = succession.KeptIds[index],
                    member.Surname,
                    member.UnionNumber,
                    member.StudentNumber,
                    SearchKey = GetSearchKey(member),
                }
        );
        var now = time.GetUtcNow();
        var batches = rows.Chunk(BulkWriteSize.Large)
            .Select(batch => new { rows = ColumnTypes.ToJson(batch), now })
            .ToList();
        var items = tables.JsonRowsSql(
            "@rows",
            "id bigint, surname text, union_number text, student_number text, search_key text"
        );
        var deleteReplaced = new SqlStatement(
            $"DELETE FROM print_member WHERE id IN (SELECT id FROM {tables.JsonRowsSql("@replaced", "id bigint")})",
            new { replaced = JsonSerializer.Serialize(succession.Replaced.Select(id => new { id })) }
        );
        var deleteHoldersSql = $"""
            DELETE FROM print_member WHERE union_number IN (SELECT union_number FROM {items})
              OR student_number IN (SELECT student_number FROM {items})
            """;

        // A member who was deleted since the query above comes back under a new ID.
        const string needsNewIdSql = "(id IS NULL OR id IN (SELECT id FROM print_deleted_member))";
        var insertSql = $"""
            INSERT INTO print_member (id, surname, union_number, student_number, search_key, used_at)
            SELECT id, surname, union_number, student_number, search_key, @now FROM {items} WHERE NOT {needsNewIdSql};
            INSERT INTO print_member (surname, union_number, student_number, search_key, used_at)
            SELECT surname, union_number, student_number, search_key, @now FROM {items} WHERE {needsNewIdSql}
            """;
        await tables.WriteAsync(
            [
                tables.Lock(AdvisoryLock.PrintMembers),
                MemberJournal.Close(tables, succession.Replaced),
                deleteReplaced,
                .. batches.Select(batch => new SqlStatement(deleteHoldersSql, batch)),
                .. batches.Select(batch => new SqlStatement(insertSql, batch)),
                quotas.HandOver(succession.Handovers, zone),
            ],
            cancellationToken
        );
    }

    /// <summary>Returns the member with this surname and number, or null.</summary>
    /// <param name="number">A union or student number in uppercase. A union number match takes precedence.</param>
    /// <param name="includeStudents">Whether to include members who have no union number.</param>
    public async ValueTask<ListedMember?> FindAsync(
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

        int Rank(ListedMember member)
        {
            if (member.UnionNumber == number)
            {
                return 0;
            }

            return member.StudentNumber == number ? 1 : 2;
        }
    }

    public ValueTask<ListedMember?> FindAsync(long id, CancellationToken cancellationToken) =>
        tables.FindAsync<ListedMember>($"{SelectListedSql} WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Returns whether there are no members, apart from the one that sample data adds.</summary>
    public async Task<bool> IsEmptyAsync(CancellationToken cancellationToken)
    {
        var first = await tables.ListAsync<PrintOwner>($"{SelectSql} LIMIT 2", new { }, cancellationToken);
        return first.All(member => SampleIds.IsSample(member.UnionNumber));
    }

    /// <summary>Returns all members, for comparison with an imported list.</summary>
    public async Task<List<PrintOwner>> ListAllAsync(CancellationToken cancellationToken)
    {
        var all = new List<PrintOwner>();
        while (await ReadPageAsync(after: all.Count > 0 ? all[^1].Id : 0) is [_, ..] page)
        {
            all.AddRange(page);
        }

        return all;

        ValueTask<ImmutableArray<PrintOwner>> ReadPageAsync(long after) =>
            tables.ListAsync<PrintOwner>(
                $"{SelectSql} WHERE id > @after ORDER BY id LIMIT 5000",
                new { after },
                cancellationToken
            );
    }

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

    public Task<ListPage<PrintOwner>> SearchAsync(ListQuery query, CancellationToken cancellationToken) =>
        SearchAsync(query, group: null, cancellationToken);

    /// <summary>
    /// Searches members by part of a surname or number, ignoring leading zeros. Sorts by surname by default.
    /// </summary>
    /// <param name="group">A group's ID, <see cref="PrintGroups.None"/>, or null for all members.</param>
    public Task<ListPage<PrintOwner>> SearchAsync(ListQuery query, long? group, CancellationToken cancellationToken) =>
        tables.PageAsync<PrintOwner>(
            new("id, surname, union_number, student_number", "print_member", "search_key, id")
            {
                Where = group switch
                {
                    null => "1 = 1",
                    PrintGroups.None => "id NOT IN (SELECT member FROM print_limit WHERE group_id IS NOT NULL)",
                    _ => "id IN (SELECT member FROM print_limit WHERE group_id = @groupId)",
                },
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
            new { groupId = group },
            cancellationToken
        );

    /// <summary>
    /// Removes a member from the list, and returns false if there is none. The caller must request the erasure.
    /// </summary>
    /// <remarks>
    /// The member also leaves the journal of imports, so that no undo brings them back, even under an earlier ID. Whole
    /// units are deleted, because their other changes contain the member's student number.
    /// </remarks>
    public async ValueTask<bool> DeleteAsync(long id, CancellationToken cancellationToken)
    {
        var deleted = await tables.WriteAsync<long>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.PrintMembers)} INSERT INTO print_deleted_member
              (id, surname, union_number, student_number) {SelectSql} WHERE id = @id ON CONFLICT (id) DO NOTHING;
            DELETE FROM print_import_change WHERE (import_id, unit) IN (
              SELECT import_id, unit FROM print_import_change WHERE member = @id);
            DELETE FROM print_import_change WHERE (import_id, unit) IN (
              SELECT import_id, unit FROM print_deleted_member JOIN print_import_change ON old_surname = surname
              WHERE id = @id AND new_surname IS NULL AND (old_union = union_number OR old_student = student_number));
            DELETE FROM print_member WHERE id = @id RETURNING id
            """,
            new { id },
            cancellationToken
        );
        return !deleted.IsEmpty;
    }

    /// <summary>Deletes some of the members who were last active before a time, and returns their IDs.</summary>
    internal ValueTask<ImmutableArray<long>> DeleteInactiveAsync(
        DateTimeOffset before,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.WriteAsync<long>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.PrintMembers)} DELETE FROM print_member
            WHERE used_at < @before AND id IN (SELECT id FROM print_member WHERE used_at < @before LIMIT @limit)
            RETURNING id
            """,
            new { before, limit },
            cancellationToken
        );

    /// <summary>Returns members whose surnames have one of these comparison keys.</summary>
    internal ValueTask<ImmutableArray<PrintOwner>> FindBySurnameKeysAsync(
        IEnumerable<string> keys,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PrintOwner>(
            $"""
            {SelectSql} JOIN {tables.JsonValuesSql("@keys")} AS wanted
              ON search_key >= wanted.value || ' ' AND search_key < wanted.value || '!'
            LIMIT @limit
            """,
            new { keys = JsonSerializer.Serialize(keys), limit },
            cancellationToken
        );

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

    private ValueTask<ImmutableArray<ListedMember>> FindByNumberAsync(
        string number,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ListedMember>(
            $"""
            {SelectListedSql}
            WHERE {NormalizeNumberSql("union_number")} = @key OR {NormalizeNumberSql("student_number")} = @key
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

    private async Task<long?> InsertAsync(
        NewMember member,
        Membership? membership,
        PrintOwner? former,
        CancellationToken cancellationToken
    )
    {
        if (await IsNumberTakenAsync(member, former, cancellationToken))
        {
            return null;
        }

        var insert = new SqlStatement(
            $"""
            DELETE FROM print_member WHERE id = @formerId AND NOT EXISTS (SELECT 1 FROM print_member other
              WHERE other.id <> @formerId
                AND (other.union_number = @UnionNumber OR other.student_number = @StudentNumber));
            INSERT INTO print_member (surname, union_number, student_number, search_key, used_at)
            VALUES (@Surname, @UnionNumber, @StudentNumber, @key, @now)
            ON CONFLICT DO NOTHING RETURNING id;
            {InsertMembershipSql}
            WHERE @hasMembership AND search_key = @key AND used_at = @now ON CONFLICT DO NOTHING
            """,
            new
            {
                formerId = former?.Id,
                member.Surname,
                member.UnionNumber,
                member.StudentNumber,
                key = GetSearchKey(member),
                now = time.GetUtcNow(),
                hasMembership = membership is not null,
                groupId = membership?.Group,
                lastDay = membership?.LastDay,
            }
        );
        var closeJournal = former is null ? SqlStatement.None : MemberJournal.Close(tables, [former.Id]);
        var ids = await tables.WriteAsync<long?>(
            [tables.Lock(AdvisoryLock.PrintMembers), closeJournal, insert],
            cancellationToken
        );
        return ids.FirstOrDefault();
    }

    /// <remarks>Unchanged numbers are not checked, because print-api's route can store both 7 and 007.</remarks>
    private async Task<bool> IsNumberTakenAsync(NewMember member, PrintOwner? old, CancellationToken cancellationToken)
    {
        return await IsTakenAsync(member.UnionNumber, owner => owner.UnionNumber)
            || await IsTakenAsync(member.StudentNumber, owner => owner.StudentNumber);

        async Task<bool> IsTakenAsync(string? number, Func<PrintOwner, string?> getNumber)
        {
            if (number is null || (old is not null && getNumber(old) == number))
            {
                return false;
            }

            // A union number can be another member's student number, as long as their surnames differ.
            var holders = await FindByNumberAsync(number, cancellationToken);
            return holders.Any(other =>
                other.Id != old?.Id
                && (
                    NormalizeNumber(getNumber(other.Owner)) == NormalizeNumber(number)
                    || NameKey.AreSame(other.Surname, member.Surname)
                )
            );
        }
    }

    internal static string GetSearchKey(NewMember member)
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

        // An import normalises each number many times, so the usual one is not copied.
        if (number.All(char.IsAsciiLetterOrDigit))
        {
            return number.TrimStart('0');
        }

        var significant = TypedCode
            .Normalize(number)
            .Where(character =>
                !char.IsWhiteSpace(character)
                && char.GetUnicodeCategory(character) is not (UnicodeCategory.DashPunctuation or UnicodeCategory.Format)
            );
        return string.Concat(significant).TrimStart('0');
    }

    /// <summary>
    /// Returns the SQL equivalent of <see cref="NormalizeNumber"/>. It must be identical to the expression in the
    /// indexes on <c>print_member</c>, or the database does not use them.
    /// </summary>
    internal static string NormalizeNumberSql(string column) =>
        $"ltrim(replace(replace({column}, ' ', ''), '-', ''), '0')";
}
