using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>
/// The errors of the print service, in English and Russian. Errors from the legacy API keep their exact wording,
/// including spelling mistakes.
/// </summary>
/// <remarks>
/// Legacy routes return no error code, so the print page recognises some errors by a phrase of their English message,
/// such as "too many files". Check web/src/print/api.ts before you reword one.
/// </remarks>
internal static class PrintProblems
{
    /// <summary>The problem details key under which an error can carry its own Russian message.</summary>
    private const string RussianMessageKey = "ru";

    private static readonly Dictionary<string, string> s_russianMessagesByCode = new(StringComparer.Ordinal)
    {
        [Problem.Malformed.Code] = "Запрос не удалось прочитать",
        [Problem.Unauthenticated.Code] = "Нужен действительный токен",
        [Problem.MissingScope.Code] = "У токена нет нужного права",
        [Problem.NotFound.Code] = "Здесь ничего нет",
        [Problem.MethodNotAllowed.Code] = "Метод не поддерживается",
        [Problem.RequestTimeout.Code] = "Запрос не был передан вовремя",
        [Problem.TooLarge.Code] = "Запрос слишком велик",
        [Problem.UnsupportedType.Code] = "Неподдерживаемый тип данных",
        [Problem.TooManyAttempts.Code] = "Слишком много неверных попыток, попробуйте позже",
        [Problem.Unavailable.Code] = "Сервис временно недоступен, попробуйте ещё раз",
    };

    public static readonly Problem UnknownMember = Create(
        "member_unknown",
        404,
        "User not found",
        "Пользователь не найден"
    );
    public static readonly Problem DuplicateMembers = Create(
        "members_duplicate",
        400,
        "Duplicates by union_numbers or student_numbers",
        "Один или более пользователей в списке не являются уникальными"
    );
    public static readonly Problem NotAMember = Create(
        "member_none",
        403,
        "User is not found in trade union list",
        "Отсутствует членство в профсоюзе"
    );
    public static readonly Problem NoPinAvailable = Create(
        "pin_none_free",
        500,
        "Can not generate PIN. Too many users?",
        "Ошибка генерации ПИН-кода"
    );
    public static readonly Problem UnknownPin = Create("pin_unknown", 404, "Pin not found", "ПИН не найден");
    public static readonly Problem SurnameNeeded = Create(
        "surname_needed",
        429,
        "Too many wrong PINs were entered across all users. Add the owner's surname to the PIN, or try again later.",
        "Слишком много неверных ПИН-кодов: укажите также фамилию владельца или попробуйте позже"
    );
    public static readonly Problem NoFileReceived = Create(
        "file_missing",
        400,
        "No file was recieved",
        "Файл не получен"
    );
    public static readonly Problem UnsupportedType = Create(
        "file_type",
        415,
        "Files of this type are not allowed",
        "Неподдерживаемый формат файла"
    );
    public static readonly Problem AlreadyUploaded = Create(
        "file_uploaded",
        415,
        "File has been already uploaded",
        "Файл уже загружен"
    );
    public static readonly Problem Corrupted = Create("file_corrupted", 415, "File is corrupted", "Файл повреждён");
    public static readonly Problem Truncated = Create(
        "file_truncated",
        415,
        "File is corrupted: its end is missing, download it again",
        "Файл повреждён: он скачан не до конца, скачайте его заново"
    );
    public static readonly Problem FormatUnknown = Create(
        "file_format",
        415,
        "This kind of file cannot be printed",
        "Такие файлы не печатаются"
    );
    public static readonly Problem NotConverted = Create(
        "file_not_converted",
        415,
        "The file cannot be converted: it is damaged, has a password, or is too complex. Send it as a PDF.",
        "Файл не удалось преобразовать: он повреждён, защищён паролем или слишком сложен. Отправьте его в формате PDF."
    );
    public static readonly Problem UnknownPrinter = Create(
        "printer_unknown",
        404,
        "This printer address was revoked or does not exist. Create a new one on the print page.",
        "Такого адреса принтера нет"
    );
    public static readonly Problem TooManyPrinters = Create(
        "printers_too_many",
        409,
        "This member has too many printer addresses. Revoke one, or ask the staff to revoke them all.",
        "Слишком много адресов принтера"
    );
    public static readonly Problem MailAddressInvalid = Create(
        "mail_address_invalid",
        400,
        "This is not a valid email address.",
        "Неверный адрес электронной почты"
    );
    public static readonly Problem MailCodeInvalid = Create(
        "mail_code_invalid",
        400,
        "The code is wrong or no longer valid.",
        "Код неверен или больше не действует"
    );
    public static readonly Problem TooManyMailCodes = Create(
        "mail_codes_too_many",
        429,
        "Too many codes were requested. Try again tomorrow.",
        "Запрошено слишком много кодов, попробуйте завтра"
    );
    public static readonly Problem NotUploaded = Create(
        "file_absent",
        415,
        "File has not been uploaded yet",
        "Файл не загружен"
    );
    public static readonly Problem TooLarge = Create(
        "file_too_large",
        413,
        "Content too large",
        "Размер файла превышает максимально допустимый"
    );
    public static readonly Problem TooManySheets = Create(
        "file_too_long",
        413,
        "Content too large",
        "Количество запрошенных страниц превышает допустимое число"
    );
    public static readonly Problem NoSuchPage = Create(
        "page_unknown",
        416,
        "Invalid format",
        "Количество запрошенных страниц превышает их количество в файле"
    );
    public static readonly Problem InvalidFileName = Create(
        "file_name",
        422,
        "Unprocessable file instance",
        "Необрабатываемый экземпляр файла"
    );
    public static readonly Problem FilesNotFound = Create("files_unknown", 404, "File not found", "Файл не найден");
    public static readonly Problem UnknownQr = Create(
        "qr_unknown",
        400,
        "Terminal not found by QR",
        "QR-код не найден"
    );
    public static readonly Problem UnknownTerminal = Create(
        "terminal_unknown",
        400,
        "Terminal not found by token",
        "Токен не найден"
    );
    public static readonly Problem TerminalFull = Create(
        "terminal_full",
        503,
        "The terminal's queue is full. Try again later.",
        "Терминал занят, попробуйте позже",
        "La borne a trop de travaux en attente. Réessayez plus tard."
    );
    public static readonly Problem NoSheetsLeft = Create(
        "quota_exceeded",
        403,
        "The monthly sheet quota is used up",
        "Лимит листов на этот месяц исчерпан"
    );
    public static readonly Problem StorageQuotaExceeded = Create(
        "files_too_many",
        413,
        "You have too many files stored here. Delete some, or wait until the oldest expire.",
        "У вас здесь уже слишком много файлов: удалите ненужные или подождите, пока старые будут удалены"
    );
    public static readonly Problem JobAlreadyReceived = Create(
        "job_taken",
        409,
        "The terminal has already received this job",
        "Терминал уже получил это задание"
    );
    public static readonly Problem NoJob = Create(
        "job_unknown",
        404,
        "This file is not being printed",
        "Этот файл сейчас не печатается",
        "Ce fichier n’est pas en cours d’impression."
    );
    public static readonly Problem TerminalAlreadyConnected = Create(
        "token_used",
        409,
        "This terminal is already connected",
        "Этот терминал уже подключён"
    );
    public static readonly Problem UnknownPairing = Create(
        "pairing_unknown",
        404,
        "No kiosk shows this code",
        "Такого кода нет ни на одном терминале"
    );
    public static readonly Problem NotTheOwner = Create(
        "file_foreign",
        403,
        "Only the file's owner may delete it",
        "Удалить файл может только его владелец"
    );
    public static readonly Problem UpgradeRequired = Create(
        "upgrade_required",
        426,
        "This route requires a WebSocket connection",
        "Терминалы подключаются здесь по websocket"
    );

    /// <summary>
    /// Returns an error's Russian message: its custom one if set, otherwise the default for its error code.
    /// </summary>
    public static string GetRussianMessage(ProblemDetails problem)
    {
        if (problem.Extensions.TryGetValue(RussianMessageKey, out var extension) && extension is string message)
        {
            return message;
        }

        if (
            problem.Extensions.TryGetValue("code", out var value)
            && value is string code
            && s_russianMessagesByCode.TryGetValue(code, out var defaultMessage)
        )
        {
            return defaultMessage;
        }

        return "Ошибка на сервере";
    }

    /// <summary>Creates an error response with custom English and Russian messages.</summary>
    public static IResult ToResult(this Problem problem, string english, string russian)
    {
        var details = problem.ToDetails(english);
        details.Extensions[RussianMessageKey] = russian;
        return Results.Problem(details);
    }

    public static PrintResult CreateUnknownPinResult(string pin) =>
        new(UnknownPin, pin.Length == 0 ? null : $"Pin {pin} not found");

    public static PrintResult CreateFilesNotFoundResult(int count) => new(FilesNotFound, $"{count} file(s) not found");

    public static PrintResult Create(PrintFileStatus status, string pin, PrintingOptions options) =>
        status switch
        {
            PrintFileStatus.Unknown => CreateUnknownPinResult(pin),
            PrintFileStatus.AlreadyUploaded => new(AlreadyUploaded),
            PrintFileStatus.NoSuchPage => new(NoSuchPage),
            PrintFileStatus.TooManySheets => new(
                TooManySheets,
                $"Content too large, count of page: {options.MaxPageCount} is allowed",
                $"Количество запрошенных страниц превышает допустимое число: {options.MaxPageCount}"
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(status), status, message: null),
        };

    /// <summary>Creates the error for a print that would exceed the owner's monthly sheet limit.</summary>
    /// <param name="left">The number of sheets that the owner has left, or null if unknown.</param>
    public static PrintResult QuotaExceeded(int? limit, long? left) =>
        new(
            NoSheetsLeft,
            $"{limit} sheets a month are allowed{(left is null ? "" : $", {left} are left")}",
            $"В месяц разрешено листов: {limit}{(left is null ? "" : $", осталось: {left}")}"
        );

    public static PrintResult SizeExceeded(PrintingOptions options) =>
        new(
            TooLarge,
            $"Content too large, {options.MaxSize} bytes allowed",
            $"Размер файла превышает максимально допустимый: {options.MaxSize}"
        );

    public static IResult TypeRefused(PrintingOptions options, string? type) =>
        UnsupportedType.ToResult(
            $"Only {string.Join(", ", options.ContentTypes)} files allowed, but {type ?? "nothing"} was recieved",
            $"Неподдерживаемый формат файла. Допустимые: {string.Join(", ", options.ContentTypes)}"
        );

    private static Problem Create(string code, int status, string english, string russian, string? french = null)
    {
        s_russianMessagesByCode[code] = russian;
        return new Problem(code, status, english, french);
    }
}
