using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Builds the export of an attendee's data. It omits the QR code, which would admit its bearer.</summary>
/// <remarks>An email that went to someone else, such as the buyer, is listed without its address.</remarks>
internal static class AttendeeExport
{
    /// <param name="tickets">The attendee's certificates, oldest first.</param>
    /// <param name="rows">The attendee's log rows, oldest first.</param>
    /// <param name="extensions">The attendee's top-ups and renewals, or null for none.</param>
    public static IReadOnlyList<PersonalDataSection> Create(
        ImmutableArray<AttendeeTicket> tickets,
        IEnumerable<TallyRow> rows,
        IEnumerable<ReceivedMessage> messages,
        IReadOnlyDictionary<Guid, EventSession>? sessions = null,
        IReadOnlyList<PassExtension>? extensions = null
    )
    {
        var certificates = tickets.Select(ticket => ticket.ToCertificate()).ToList();
        var identity = new AttendeeIdentity(tickets);
        PersonalDataSection[] pass = extensions is null or []
            ? []
            : [CreateSection("extensions", Translatable("Top-ups and renewals"), extensions.Select(DescribeExtension))];
        var oldValues = CreateSection(
            "oldValues",
            Translatable("Values before the last import"),
            tickets.Select(ticket => DescribeFields([.. ticket.ListOldValues().DistinctBy(pair => pair.Key)], identity))
        );
        PersonalDataSection[] imported = oldValues.Items.Count == 0 ? [] : [oldValues];
        return
        [
            CreateSection(
                "tickets",
                Translatable("Tickets"),
                certificates.Select(
                    (certificate, index) =>
                        DescribeTicket(
                            certificate,
                            tickets[index].CampaignName,
                            sessions?.GetValueOrDefault(certificate.SessionId ?? Guid.Empty),
                            certificates.ElementAtOrDefault(index + 1)
                        )
                )
            ),
            CreateSection(
                "data",
                Translatable("Fields in the QR code"),
                certificates.Select(certificate => DescribeFields(certificate.Data, identity))
            ),
            CreateSection(
                "metadata",
                Translatable("Fields for staff"),
                certificates.Select(certificate => DescribeFields(certificate.Metadata, identity))
            ),
            .. pass,
            .. imported,
            CreateSection(
                "scans",
                Translatable("Scans"),
                rows.Where(row => row.Scan.Type != TallyEventType.Revoked).Select(DescribeScan)
            ),
            CreateSection(
                "emails",
                Translatable("Ticket emails"),
                tickets.Where(ticket => ticket.MailAddress is not null).Select(ticket => DescribeMail(ticket, identity))
            ),
            CreateSection(
                "messages",
                Translatable("Messages"),
                messages.Select(message => DescribeMessage(message, identity))
            ),
        ];
    }

    /// <summary>Returns the section for the dates that staff ticked in the register, if there are any.</summary>
    public static PersonalDataSection[] DescribeTicks(
        ImmutableArray<RegisterTick> ticks,
        IReadOnlyDictionary<Guid, EventSession> sessions
    )
    {
        return ticks.IsEmpty
            ? []
            : [CreateSection("ticks", Translatable("Dates ticked by staff"), ticks.Select(Describe))];

        PersonalDataField[] Describe(RegisterTick tick) =>
            [
                new("day", Translatable("Day"), tick.Day),
                .. DescribeSession(sessions.GetValueOrDefault(tick.SessionId ?? Guid.Empty)),
            ];
    }

    /// <summary>Returns the section for the reminders that a pass expires, if there are any.</summary>
    public static PersonalDataSection[] DescribeReminders(ImmutableArray<ExpiryReminder> reminders) =>
        reminders.IsEmpty ? [] : [ExpiryReminderExport.CreateSection(reminders)];

    private static PersonalDataSection CreateSection(
        string name,
        LocalizableText title,
        IEnumerable<PersonalDataField[]> items
    )
    {
        var all = items.Where(fields => fields.Length > 0).ToList();
        IReadOnlyList<PersonalDataField>[] newest = [.. all.TakeLast(PersonalDataSection.MaxItems)];
        return new PersonalDataSection(name, title, newest, IsTruncated: newest.Length < all.Count);
    }

    private static PersonalDataField[] DescribeTicket(
        CertificateInfo certificate,
        string campaignName,
        EventSession? session,
        CertificateInfo? replacement
    ) =>
        [
            new("certificate", Translatable("Ticket"), certificate.Id.ToString()),
            new("campaign", Translatable("Event"), campaignName),
            .. DescribeSession(session),
            new("type", Translatable("Ticket type"), certificate.Type),
            new("validityStart", Translatable("Valid from"), certificate.ValidityStart),
            new("validityEnd", Translatable("Valid until"), certificate.ValidityEnd, IsEnd: true),
            new("bookingReference", Translatable("Booking reference"), certificate.Booking?.Reference),
            .. TicketFacts
                .List(certificate)
                .Select(fact => new PersonalDataField(fact.Name, fact.Label, fact.Value, fact.ValueLabel)),
            new("blocked", Translatable("Ticket blocked"), certificate.Blocked),
            new("revoked", Translatable("Ticket revoked"), certificate.Revoked),
            new("replacedBy", Translatable("Replaced by"), replacement?.Id.ToString()),
            new("barcodeCount", Translatable("Barcodes of other ticket shops"), certificate.Barcodes?.Length ?? 0),
        ];

    private static PersonalDataField[] DescribeSession(EventSession? session) =>
        session is null ? [] : [new("sessionStart", Translatable("Session"), session.Start)];

    private static PersonalDataField[] DescribeExtension(PassExtension extension) =>
        [
            new("time", Translatable("When"), extension.Time),
            new("entries", Translatable("Number of entries"), extension.Entries),
            new("validityEnd", Translatable("Valid until"), extension.ValidityEnd),
            new("undone", Translatable("Taken back"), extension.IsUndone),
        ];

    private static PersonalDataField[] DescribeFields(ImmutableArray<TextPair> pairs, AttendeeIdentity identity) =>
        [
            .. pairs
                .Where(pair => !identity.IsBuyers(pair.Value))
                .Select(pair => new PersonalDataField(pair.Key, FindLabel(pair.Key), pair.Value)),
        ];

    /// <summary>Labels the keys that Actors writes itself. Any other key is the organiser's own wording.</summary>
    private static LocalizableText? FindLabel(string key) =>
        key switch
        {
            HolderKeys.Name => Translatable("Name"),
            HolderKeys.GivenName => Translatable("First name"),
            HolderKeys.Surname => Translatable("Last name"),
            HolderKeys.LatinName => Translatable("Name in Latin letters"),
            HolderKeys.Company => Translatable("Company"),
            HolderKeys.Email => Translatable("Email"),
            _ => null,
        };

    /// <remarks>The reader is identified by name, because its UUID is a credential.</remarks>
    private static PersonalDataField[] DescribeScan(TallyRow row) =>
        [
            new("certificate", Translatable("Ticket"), row.Certificate.ToString()),
            new("time", Translatable("When"), row.Scan.Time),
            new("type", Translatable("What"), FormatName(row.Scan.Type), DescribeType(row.Scan.Type)),
            DescribeAnswer(row.Scan.Answer),
            new("zone", Translatable("Zone"), row.Scan.ZoneId),
            new("readerName", Translatable("Scanner"), row.Scan.ReaderName),
            new("gate", Translatable("Gate"), row.Scan.Gate),
        ];

    private static LocalizableText DescribeType(TallyEventType type) =>
        type switch
        {
            TallyEventType.Seen or TallyEventType.Reorder => Translatable("Entry scan"),
            TallyEventType.Exit => Translatable("Exit scan"),
            TallyEventType.Undo => Translatable("Scan undone"),
            TallyEventType.Refused => TranslatableIn("scan result", "Refused"),
            TallyEventType.Amend => Translatable("End of stay changed"),
            TallyEventType.Resolve => Translatable("Conflict dealt with"),
            _ => Translatable("unknown"),
        };

    private static PersonalDataField DescribeAnswer(ScanAnswer? answer)
    {
        var field = new PersonalDataField("answer", Translatable("Answer at the door"), Value: null);
        return answer is { } given
            ? field with
            {
                Value = FormatName(given),
                ValueLabel = ScanAnswerTexts.Describe(given),
            }
            : field;
    }

    private static PersonalDataField[] DescribeMail(AttendeeTicket ticket, AttendeeIdentity identity) =>
        [
            new("certificate", Translatable("Ticket"), ticket.Certificate.ToString()),
            new("email", Translatable("Email"), identity.IsOwnAddress(ticket.MailAddress) ? ticket.MailAddress : null),
            new("language", Translatable("Language"), ticket.MailLanguage),
            new("sent", Translatable("Email sent"), ticket.MailStatus == (int)MailState.Sent),
            new(
                "error",
                Translatable("Delivery error"),
                identity.IsOwnAddress(ticket.MailAddress) ? ticket.MailError : null
            ),
        ];

    private static PersonalDataField[] DescribeMessage(ReceivedMessage message, AttendeeIdentity identity) =>
        [
            new("time", Translatable("When"), message.CreatedAt),
            new("subject", Translatable("Subject"), message.Subject),
            new("email", Translatable("Email"), identity.IsOwnAddress(message.Address) ? message.Address : null),
            new("sent", Translatable("Email sent"), message.IsSent),
            new("error", Translatable("Delivery error"), identity.IsOwnAddress(message.Address) ? message.Error : null),
        ];

    private static string FormatName(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
