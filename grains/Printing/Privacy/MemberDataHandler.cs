using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Finds, exports and erases members, including deleted members whose data is still stored.</summary>
internal sealed class MemberDataHandler(
    MemberDirectory members,
    PrinterStore printers,
    MemberDataStore data,
    AuditStore audit,
    MemberFiles files,
    MemberExporter exporter,
    MemberEraser eraser
) : IPersonalDataHandler
{
    public const string KindName = "print-member";

    private const int SearchLimit = IPersonalDataHandler.MaxResults + 1;

    public string Kind => KindName;

    public LocalizableText Title => Translatable("Print member");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var search = new MemberQuery(query);
        var bySubstring = new ListQuery(ColumnText.Truncate(query.Text), Limit: SearchLimit);
        var candidates = new List<PrintOwner>();
        candidates.AddRange(await members.FindByNumberAsync([search.Number], cancellationToken));
        candidates.AddRange(await members.FindBySurnameKeysAsync(search.SurnameKeys, SearchLimit, cancellationToken));
        candidates.AddRange((await members.SearchAsync(bySubstring, cancellationToken)).Items);
        candidates.AddRange(await files.ListFormerOwnersAsync(cancellationToken));
        candidates.AddRange(await data.ListReplacedIdentitiesAsync(cancellationToken));
        candidates.AddRange(await ListAuditedNamesAsync(cancellationToken));
        var matches = candidates.Where(search.Matches).ToList();
        if (await printers.FindByEmailAddressAsync(query.Text.ToLowerInvariant(), cancellationToken) is { } printer)
        {
            matches.Insert(0, new PrintOwner(printer.Member, printer.Surname, UnionNumber: null, StudentNumber: null));
        }

        var found = matches.DistinctBy(member => member.Id).Take(SearchLimit).ToList();
        var ids = found.ConvertAll(member => member.Id);
        var listed = (await members.ListAsync(ids, cancellationToken)).ToDictionary(member => member.Id);
        var addresses = (await printers.ListAsync(ids, cancellationToken)).ToLookup(own => own.Member, own => own.Mail);
        return found.ConvertAll(member => ToRecord(listed.GetValueOrDefault(member.Id, member), addresses[member.Id]));
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (ParseId(id) is not { } member)
        {
            return null;
        }

        var ownFiles = await files.ListAsync(member, cancellationToken);
        var identities = await ListIdentitiesAsync(member, ownFiles, cancellationToken);
        var sections = await exporter.ExportAsync(member, identities.FirstOrDefault(), ownFiles, cancellationToken);
        return sections.Any(section => section.Items.Count > 0) ? sections : null;
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        if (ParseId(id) is not { } member)
        {
            return RecordTraces.None;
        }

        var ownFiles = await files.ListAsync(member, cancellationToken);
        var identities = await ListIdentitiesAsync(member, ownFiles, cancellationToken);

        var displayNames = identities
            .Where(identity => (identity.UnionNumber ?? identity.StudentNumber) is not null)
            .SelectMany(numbered => identities.Select(identity => numbered with { Surname = identity.Surname }))
            .SelectMany(ListAuditedNames)
            .Distinct();
        var ownPrinters = await data.ListPrintersAsync(member, cancellationToken);
        var codes = await data.ListMailCodesAsync(member, cancellationToken);
        var addresses = ownPrinters.Select(printer => printer.Mail).Union(codes.Select(code => code.Address));
        return new RecordTraces
        {
            MailIdPrefixes = [PrintMailIds.GetPrefix(member)],
            MailRecipients = [.. addresses.OfType<string>()],
            Webhooks = [new WebhookTrace(PrintWebhookEvents.Printed.Name, "member", $"{member}")],
            Audit =
            [
                new AuditTrace(PrintAuditSubjects.Member(member), KeepsId: true),
                .. displayNames.Select(name => new AuditTrace(PrintAuditSubjects.FileOwner(name))),
            ],
        };
    }

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (ParseId(id) is not { } member)
        {
            return true;
        }

        await members.DeleteAsync(member, cancellationToken);
        await data.RetireIdAsync(member, cancellationToken);
        return await eraser.EraseAsync([member], cancellationToken);
    }

    public async Task WithholdAsync(string id, CancellationToken cancellationToken)
    {
        if (ParseId(id) is { } member)
        {
            await members.DeleteAsync(member, cancellationToken);
        }
    }

    /// <summary>Accepts only one spelling of each ID, because erasures are identified by the ID's text.</summary>
    private static long? ParseId(string id) =>
        long.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var member) && id == $"{member}"
            ? member
            : null;

    private static PersonalRecord ToRecord(PrintOwner member, IEnumerable<string?> addresses)
    {
        string?[] values = [member.UnionNumber, member.StudentNumber, .. addresses];
        var identifiers = values.OfType<string>().ToList();
        return new PersonalRecord($"{member.Id}", member.Surname, identifiers, identifiers);
    }

    /// <summary>
    /// Returns the surnames in the audit log. They include former ones, and those of removed members.
    /// </summary>
    private async Task<IEnumerable<PrintOwner>> ListAuditedNamesAsync(CancellationToken cancellationToken) =>
        from subject in await audit.ListNamedSubjectsAsync(PrintAuditSubjects.MemberKind, cancellationToken)
        let id = ParseId(subject.Id)
        where id is not null
        select new PrintOwner(id.Value, subject.Name, UnionNumber: null, StudentNumber: null);

    /// <summary>Returns the surnames and numbers that are stored for a member, the current ones first.</summary>
    private async Task<List<PrintOwner>> ListIdentitiesAsync(
        long member,
        List<PrintFileInfo> ownFiles,
        CancellationToken cancellationToken
    )
    {
        var identities = new List<PrintOwner>(await members.ListAsync([member], cancellationToken));
        if (await data.FindDeletedAsync(member, cancellationToken) is { } deleted)
        {
            identities.Add(deleted);
        }

        identities.AddRange(ownFiles.Select(file => file.Owner!));
        var imported = await data.ListImportedValuesAsync(member, cancellationToken);
        identities.AddRange(
            imported.Select(row => new PrintOwner(member, row.Surname, row.UnionNumber, row.StudentNumber))
        );
        identities.AddRange((await ListAuditedNamesAsync(cancellationToken)).Where(named => named.Id == member));
        return [.. identities.Distinct()];
    }

    /// <summary>An audit event keeps its original text, which may show the end of a padded number.</summary>
    private static string[] ListAuditedNames(PrintOwner owner) =>
        (owner.UnionNumber ?? owner.StudentNumber) is { Length: > 4 } number
            ? [MemberDirectory.GetDisplayName(owner), $"{owner.Surname} …{number[^2..]}"]
            : [MemberDirectory.GetDisplayName(owner)];
}
