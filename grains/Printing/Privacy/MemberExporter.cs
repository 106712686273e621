using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Builds a member's export. It has no PINs, printer keys or confirmation codes.</summary>
internal sealed class MemberExporter(MemberDataStore data, JobReleaseStore releases, OrganisationProvider organisation)
{
    /// <param name="identity">The member's surname and numbers, or null if they are no longer stored.</param>
    public async Task<IReadOnlyList<PersonalDataSection>> ExportAsync(
        long member,
        PrintOwner? identity,
        IReadOnlyList<PrintFileInfo> files,
        CancellationToken cancellationToken
    )
    {
        var limit = await data.FindLimitAsync(member, cancellationToken);
        var membership = await data.FindMembershipAsync(member, cancellationToken);
        var lastUse = await data.FindLastUseAsync(member, cancellationToken);
        var grants = await data.ListGrantsAsync(member, cancellationToken);
        var prints = await data.ListPrintsAsync(member, cancellationToken);
        var requests = await data.ListRefundRequestsAsync(member, cancellationToken);
        var printers = (await data.ListPrintersAsync(member, cancellationToken)).RemoveAll(printer =>
            IsEarlierHolder(printer.Surname)
        );
        var jobs = (await data.ListPrinterJobsAsync(member, cancellationToken)).RemoveAll(job =>
            IsEarlierHolder(job.Surname)
        );
        var codes = await data.ListMailCodesAsync(member, cancellationToken);
        var addresses = await data.ListIpAddressesAsync(member, cancellationToken);
        var imported = await data.ListImportedValuesAsync(member, cancellationToken);
        var released = await releases.ListAsync(files.Select(file => file.Id), cancellationToken);
        PrintOwner?[] profiles = identity is null && limit is null ? [] : [identity];
        return
        [
            CreateSection("member", Translatable("Print member"), profiles, owner =>
                Describe(owner, limit, membership, lastUse)
            ),
            CreateSection("grants", Translatable("Sheets given or taken"), grants, DescribeGrant),
            CreateSection("files", Translatable("Files to print"), files, file => DescribeFile(file, released)),
            CreateSection("ipAddresses", Translatable("IP addresses of uploads"), addresses, DescribeIpAddress),
            CreateSection("prints", Translatable("Print history"), prints, DescribePrint),
            CreateSection("refundRequests", Translatable("Refund requests"), requests, DescribeRefundRequest),
            CreateSection("printers", Translatable("Personal printers"), printers, DescribePrinter),
            CreateSection("printerJobs", Translatable("Documents sent to personal printers"), jobs, DescribeJob),
            CreateSection("mailCodes", Translatable("Confirmation codes for printing by email"), codes, DescribeCode),
            CreateSection("imports", Translatable("Values kept for undoing an import"), imported, DescribeImported),
        ];

        // A correction renames the printers too, so one with another surname is not known to be this member's.
        bool IsEarlierHolder(string surname) => identity is not null && !NameKey.AreSame(identity.Surname, surname);
    }

    private static PersonalDataSection CreateSection<T>(
        string name,
        LocalizableText title,
        IReadOnlyList<T> rows,
        Func<T, IReadOnlyList<PersonalDataField>> describe
    ) =>
        new(
            name,
            title,
            [.. rows.Take(PersonalDataSection.MaxItems).Select(describe)],
            IsTruncated: rows.Count > PersonalDataSection.MaxItems
        );

    private PersonalDataField[] Describe(
        PrintOwner? member,
        QuotaLimits? limit,
        MemberDataStore.MembershipRow? membership,
        DateTimeOffset? lastUse
    ) =>
        [
            new("surname", Translatable("Last name"), member?.Surname),
            new("unionNumber", organisation.Current.MemberNumberText, member?.UnionNumber),
            new("studentNumber", Translatable("Student number"), member?.StudentNumber),
            new("monthlySheets", Translatable("Sheets a month"), limit?.Monthly),
            new("dailySheets", Translatable("Sheets a day"), limit?.Daily),
            new("group", Translatable("Group"), membership?.GroupName),
            new("lastDay", Translatable("Last day"), membership?.LastDay),
            new("usedAt", Translatable("Last added, imported or sent a file"), lastUse),
        ];

    private PersonalDataField[] DescribeImported(MemberDataStore.ImportedRow row) =>
        [
            new("at", Translatable("When"), row.StartedAt),
            new("surname", Translatable("Last name"), row.Surname),
            new("unionNumber", organisation.Current.MemberNumberText, row.UnionNumber),
            new("studentNumber", Translatable("Student number"), row.StudentNumber),
            new("monthlySheets", Translatable("Sheets a month"), row.Sheets),
            new("dailySheets", Translatable("Sheets a day"), row.DailySheets),
            new("group", Translatable("Group"), row.GroupName),
            new("lastDay", Translatable("Last day"), row.LastDay),
        ];

    private static PersonalDataField[] DescribeGrant(MemberDataStore.GrantRow grant) =>
        [new("at", Translatable("When"), grant.At), new("sheets", Translatable("Sheets"), grant.Sheets)];

    private static PersonalDataField[] DescribeFile(PrintFileInfo file, ImmutableArray<JobRelease> released) =>
        [
            new("name", Translatable("File"), file.Name),
            new("pages", Translatable("Pages"), file.Pages),
            new("sheets", Translatable("Sheets"), file.Sheets),
            new(
                "releasedSheets",
                Translatable("Released sheets"),
                released.FirstOrDefault(release => release.File == file.Id)?.Sheets
            ),
            new("expiresAt", Translatable("Valid until"), file.ExpiresAt),
        ];

    private static PersonalDataField[] DescribeIpAddress(string address) =>
        [new("ipAddress", Translatable("IP address"), address)];

    private static PersonalDataField[] DescribePrint(MemberDataStore.PrintRow print) =>
        [
            new("at", Translatable("When"), print.At),
            new("terminal", Translatable("Print terminal"), print.Terminal),
            new("group", Translatable("Group"), print.GroupName),
            new("sheets", Translatable("Sheets"), print.Sheets),
            new("releasedSheets", Translatable("Released sheets"), print.Released),
            new("refundedSheets", Translatable("Sheets refunded"), print.IsRefunded ? print.Sheets : 0),
        ];

    private static PersonalDataField[] DescribeRefundRequest(MemberDataStore.RefundRequestRow request) =>
        [
            new("at", Translatable("When"), request.AskedAt),
            new("printedAt", Translatable("Time of the print"), request.PrintedAt),
            new("terminal", Translatable("Print terminal"), request.Terminal),
            new("sheets", Translatable("Sheets"), request.Sheets),
            new("status", Translatable("Status"), request.Status.ToString(), RefundStatusTexts.Get(request.Status)),
        ];

    private static PersonalDataField[] DescribePrinter(MemberDataStore.PrinterRow printer) =>
        [
            new("surname", Translatable("Last name"), printer.Surname),
            new("email", Translatable("Email"), printer.Mail),
            new("language", Translatable("Language"), printer.Language),
            new("createdAt", Translatable("Created"), printer.CreatedAt),
            new("usedAt", Translatable("Last used"), printer.UsedAt),
        ];

    private static PersonalDataField[] DescribeJob(MemberDataStore.JobRow job) =>
        [
            new("at", Translatable("When"), job.CreatedAt),
            new("name", Translatable("File"), job.Name),
            new("userName", Translatable("User name on the device"), job.UserName),
            new("state", Translatable("Status"), job.State.ToString(), DescribeState(job.State)),
        ];

    private static LocalizableText DescribeState(PrinterJobState state) =>
        state switch
        {
            PrinterJobState.Pending => Translatable("waiting"),
            PrinterJobState.Processing => Translatable("in progress"),
            PrinterJobState.Canceled => Translatable("cancelled"),
            PrinterJobState.Aborted => Translatable("failed"),
            PrinterJobState.Completed => TranslatableIn("state of a document", "ready to print"),
            _ => Translatable("unknown"),
        };

    private static PersonalDataField[] DescribeCode(MemberDataStore.CodeRow code) =>
        [
            new("at", Translatable("When"), code.CreatedAt),
            new("email", Translatable("Email"), code.Address),
            new("ipAddress", Translatable("IP address"), code.Caller),
        ];
}
