using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Parses and validates one row at a time.</summary>
internal sealed class AttendeeRowReader(
    ImportContext context,
    RowScreening screening,
    TicketTypeMatcher types,
    NameColumns names,
    ExportedTickets exported,
    StoredTexts stored
)
{
    private static readonly ImportProblem s_emailInvalid = new(
        "email_invalid",
        Translatable("The email address is not valid, so it is left out. The ticket cannot be sent to it.")
    );

    private static readonly ImportProblem s_extraNumberRounded = new(
        ImportTable.NumberRounded.Code,
        Translatable("A spreadsheet has rounded a long number in this row. Format its column as text.")
    );

    private static readonly ImportProblem s_barcodeFormatted = new(
        "barcode_formatted",
        Translatable(
            "The barcode looks like a number that a spreadsheet has formatted, and is imported exactly as written. "
                + "If tickets do not have it that way, import the original file."
        )
    );

    private readonly ImportTable _table = context.Table;
    private readonly MetadataColumns _metadataColumns = new(context.Table);

    public IncomingTicket Read(SheetRow row)
    {
        var cells = new RowCells(context, row);
        var name = stored.Share(names.Read(cells.Read));
        var reference = stored.Share(name, cells.Read(AttendeeFields.TicketNumber));
        var company = cells.Read(AttendeeFields.Company);
        var category = stored.Share(name, cells.Read(AttendeeFields.Category));
        var typeLabel = cells.Read(AttendeeFields.Type);
        var booking = BookingColumns.Read(cells.Read, context.Secret);
        var barcode = _table.GetCell(row, AttendeeFields.Barcode);
        var (start, startProblem) = ReadLimit(row, AttendeeFields.ValidityStart);
        var (end, endProblem) = ReadLimit(row, AttendeeFields.ValidityEnd);

        var attendeeEmail = stored.Share(name, cells.Read(AttendeeFields.Email));
        var emailCell = attendeeEmail.Length > 0 ? attendeeEmail : cells.Read(AttendeeFields.BuyerEmail);
        var email = emailCell.Length > 0 && MailAddresses.IsValid(emailCell) ? emailCell : "";
        var ownEmail = attendeeEmail.Length > 0 ? email : "";

        var metadata = _metadataColumns.Read(cells, ownEmail);
        var details = ImportRow.JoinDetails(
            emailCell,
            company,
            reference,
            booking?.Reference,
            name.Full.Length == 0 ? booking?.BuyerName : null,
            ImportTable.Mask(cells.Barcode),
            category,
            typeLabel == category ? null : typeLabel,
            DescribeValidity(start, end)
        );
        var ticket = new IncomingTicket
        {
            Context = context,
            Result = new ImportRow(row, name.Full, details, ImportOutcome.New),
            Status = ReadStatus(row, typeLabel),
            Key = PersonKey.Create(reference, email, name.Full),
            Name = name,
            OwnEmail = ownEmail,
            Category = category,
            MetadataColumns = _metadataColumns,
            ScreenedMetadata = cells.HasOmitted ? metadata : [],
            ValidityStart = start,
            ValidityEnd = end,
            IsEndless = CellFormats.IsEndless(row[_table.Columns[AttendeeFields.ValidityEnd]]),
            RepeatsEnd = exported.RepeatsEnd(_table, row),
            Type = types.Match(typeLabel),
            ExportedTicket = exported.Find(row),
            Booking = booking,
            Barcode = Barcodes.IsValid(barcode) ? context.Secret.HashBarcode(barcode) : null,
            BarcodeCell = cells.Barcode,
            HasOmittedCell = cells.HasOmitted,
            CellWarnings = [.. ListWarnings(row, emailCell, email, metadata)],
        };
        return ticket.TakesPart
            ? RefuseIfInvalid(ticket, barcode, startProblem ?? (ticket.RepeatsEnd ? null : endProblem))
            : LeaveOut(ticket);
    }

    private RowStatus ReadStatus(SheetRow row, string typeLabel)
    {
        var status = screening.GetStatus(row);
        return status < RowStatus.Cancelled && types.IsWithoutTicket(typeLabel) ? RowStatus.Cancelled : status;
    }

    private (DateTimeOffset? Time, ImportProblem? Problem) ReadLimit(SheetRow row, ImportField field)
    {
        var (time, fault) = _table.ReadDate(row, field, WrittenDates.EndOfCentury).ToInstant(context.Zone, field.IsEnd);
        var problem =
            fault is DateFault.None ? null : fault.ToProblem(context.ShowCell(row, _table.GetCell(row, field)));
        return (time, problem is null ? null : problem with { Code = DateFaults.InvalidCode });
    }

    private string? DescribeValidity(DateTimeOffset? start, DateTimeOffset? end)
    {
        return (start ?? end) is null ? null : $"{Format(start, isEnd: false)} → {Format(end, isEnd: true)}";

        string Format(DateTimeOffset? time, bool isEnd) =>
            time is { } known ? ImportedValue.FormatLimit(known, context.Zone, isEnd) : "…";
    }

    private IEnumerable<ImportProblem> ListWarnings(
        SheetRow row,
        string emailCell,
        string email,
        ImmutableArray<TextPair> metadata
    )
    {
        if (email != emailCell)
        {
            yield return s_emailInvalid;
        }

        if (email.LastIndexOf('.') < email.LastIndexOf('@'))
        {
            yield return AttendeeRowProblems.EmailIncomplete;
        }

        var bookingCell = _table.GetCell(row, AttendeeFields.BookingReference);
        if (ImportTable.IsRounded(bookingCell) || metadata.Any(entry => ImportTable.IsRounded(entry.Value)))
        {
            yield return s_extraNumberRounded;
        }

        if (FormattedNumbers.IsFormatted(_table.GetCell(row, AttendeeFields.Barcode)))
        {
            yield return s_barcodeFormatted;
        }

        if (screening.FindWarning(row) is { } warning)
        {
            yield return warning;
        }
    }

    private IncomingTicket LeaveOut(IncomingTicket ticket)
    {
        var outcome = ticket.Status is RowStatus.Skipped ? ImportOutcome.Skipped : ImportOutcome.Undecided;
        var result = ticket.Result.WarnIfProblem(screening.FindReason(ticket.Result.Source));
        return ticket with
        {
            Result = result with { Outcome = outcome },
            SkipMark = screening.GetSkipMark(result.Source),
        };
    }

    private IncomingTicket RefuseIfInvalid(IncomingTicket ticket, string barcode, ImportProblem? dateProblem)
    {
        var problem = _table.Validate(ticket.Result.Source, AttendeeFields.TicketNumber, AttendeeFields.Barcode);
        if (problem is null && ticket.IsValid)
        {
            problem = ValidateBarcode(barcode)
                ?? Validate(ticket)
                ?? CellErrors.Find(_table, ticket.Result.Source)
                ?? dateProblem;
        }

        return problem is null ? ticket : ticket with { Result = ticket.Result.RejectIfProblem(problem) };
    }

    private static ImportProblem? ValidateBarcode(string barcode)
    {
        if (barcode.Length == 0)
        {
            return null;
        }

        if (CellErrors.IsError(barcode))
        {
            return new(
                "barcode_invalid",
                Translatable("A spreadsheet has replaced the barcode with an error. Import the original file.")
            );
        }

        if (Barcodes.HasReservedPrefix(barcode))
        {
            return new(
                "barcode_invalid",
                Translatable("A barcode must not start with AC1: or AL1:, which scanners reserve for their own codes.")
            );
        }

        if (!Barcodes.IsValid(barcode))
        {
            return new(
                "barcode_invalid",
                Translatable(
                    "A barcode must have {min} to {max} characters. Check that the right column is chosen, and that "
                        + "no leading zeros were lost.",
                    Barcodes.MinLength,
                    Barcodes.MaxLength
                )
            );
        }

        return null;
    }

    private ImportProblem? Validate(IncomingTicket ticket)
    {
        var name = ticket.Name.Full;
        if (name.Length == 0 && ticket is { Barcode: null, Booking: null })
        {
            var text =
                _table.Columns[AttendeeFields.Barcode] > 0
                    ? Translatable("The row has neither a name nor a barcode.")
                    : Translatable("The name is missing.");
            return new("name_missing", text);
        }

        if (name.Length > 0 && !TextRules.IsValidName(name))
        {
            return new("too_long", Translatable("The name is longer than {max} characters.", TextRules.MaxNameLength));
        }

        if (name.Contains('#', StringComparison.Ordinal) && name.Split(' ').Any(CellErrors.IsError))
        {
            return new("name_missing", Translatable("A spreadsheet has replaced the name with an error."));
        }

        return null;
    }
}
