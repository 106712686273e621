using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>
/// Reads the snake_case JSON bodies of the print-api routes. As in print-api, unknown properties are ignored, and
/// validation errors have status 422 and the body <c>{"detail":[{"loc":[…],"msg":…,"type":…}]}</c>.
/// </summary>
internal static class PrintBodies
{
    /// <summary>The validation message for a missing property.</summary>
    public const string Missing = "Field required";

    /// <summary>The name of the problem details extension that holds the validation errors.</summary>
    public const string ErrorsExtension = "faults";

    private static readonly JsonSerializerOptions s_options = new(RequestBodies.SnakeCaseOptions)
    {
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
        AllowDuplicateProperties = true,
    };

    private static readonly Problem s_invalid = new(
        "invalid",
        StatusCodes.Status422UnprocessableEntity,
        "The request contains invalid values."
    );

    /// <summary>Deserializes and validates the request body.</summary>
    /// <exception cref="ProblemException">The body is malformed or contains invalid values.</exception>
    public static Task<T> ReadAsync<T>(HttpContext http, int maxBytes)
        where T : class => RequestBodies.ReadAsync(http, maxBytes, body =>
        {
            try
            {
                if (!RequestBodies.GetCharset(http).TryRead(body, out var utf8))
                {
                    throw CreateValidationException(
                        new PrintValidationError(["body"], Charset.UnreadableMessage, "json_invalid")
                    );
                }

                var reader = new Utf8JsonReader(utf8.Span, new JsonReaderOptions { MaxDepth = s_options.MaxDepth });
                var value = JsonSerializer.Deserialize<T>(ref reader, s_options)
                    ?? throw new JsonException("The body is null.", "$", lineNumber: null, bytePositionInLine: null);
                if (reader.Read())
                {
                    throw new JsonException("The body has data after the JSON value.");
                }

                var results = new List<ValidationResult>();
                var context = new ValidationContext(value, http.RequestServices, items: null);
                if (!Validator.TryValidateObject(value, context, results, validateAllProperties: true))
                {
                    throw CreateValidationException(
                        results.Select(static result => new PrintValidationError(
                            ["body", .. result.MemberNames.Select(JsonNamingPolicy.SnakeCaseLower.ConvertName)],
                            result.ErrorMessage!,
                            result.ErrorMessage == Missing ? "missing" : "value_error"
                        ))
                    );
                }

                return value;
            }
            catch (JsonException exception)
                when (exception.InnerException is not JsonException && exception.Path is { } path)
            {
                string[] location =
                [
                    "body",
                    .. path.Split(['$', '.', '[', ']'], StringSplitOptions.RemoveEmptyEntries),
                ];
                throw CreateValidationException(
                    new PrintValidationError(location, "Input should be of another type", "type_error")
                );
            }
            catch (Exception exception) when (exception is JsonException or InvalidOperationException)
            {
                // The body is not JSON, or contains a string with an unpaired surrogate.
                throw CreateValidationException(
                    new PrintValidationError(["body"], "JSON decode error", "json_invalid")
                );
            }
        });

    public static ProblemException CreateValidationException(params IEnumerable<PrintValidationError> faults) =>
        new(
            s_invalid,
            detail: null,
            (
                ErrorsExtension,
                faults
                    .Select(static fault => new
                    {
                        Loc = fault.Loc.Select(ParsePathSegment),
                        fault.Msg,
                        fault.Type,
                    })
                    .ToList()
            )
        );

    private static object ParsePathSegment(string segment) =>
        int.TryParse(segment, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : segment;
}

/// <summary>A validation error in print-api's format.</summary>
/// <param name="Loc">The error's path: <c>body</c> or <c>query</c>, then property names and array indexes.</param>
internal sealed record PrintValidationError(IReadOnlyList<string> Loc, string Msg, string Type);

/// <summary>A request to register a file: <c>{"surname","number","filename","source"?,"options":{…}}</c>.</summary>
internal sealed class FileBody : OptionsBody
{
    private const int MaxNameLength = 255;
    private const int MaxSourceLength = 64;
    private const int MaxExtensionLength = 16;
    private const string UnknownSource = "unknown";

    public string? Surname { get; init; }

    public string? Number { get; init; }

    [Required(AllowEmptyStrings = true, ErrorMessage = PrintBodies.Missing)]
    public string? Filename
    {
        get;
        init => field = value is null ? null : Sanitize(value, MaxNameLength);
    }

    [AllowNull]
    public string Source
    {
        get;
        init => field = Sanitize(value ?? UnknownSource, MaxSourceLength);
    } = UnknownSource;

    /// <summary>
    /// Returns the first run of letters, digits and underscores after the last dot, or null if there is none. The
    /// result is used in a file name on disk, so a non-ASCII or overlong extension is replaced with <c>pdf</c>.
    /// </summary>
    public static string? GetExtension(string name)
    {
        var word = string.Concat(
            name[(name.LastIndexOf('.') + 1)..].SkipWhile(character => !IsWord(character)).TakeWhile(IsWord)
        );
        if (word.Length == 0)
        {
            return null;
        }

        var isAscii = word.All(character => char.IsAsciiLetterOrDigit(character) || character == '_');
        return isAscii && word.Length <= MaxExtensionLength ? word : "pdf";
    }

    /// <summary>Strips control characters and truncates from the start, which preserves a file extension.</summary>
    public static string Sanitize(string text, int max)
    {
        var kept = string.Concat(text.Where(character => !char.IsControl(character)));
        var start = Math.Max(0, kept.Length - max);
        return kept[(start > 0 && char.IsLowSurrogate(kept[start]) ? start + 1 : start)..];
    }

    private static bool IsWord(char character) => char.IsLetterOrDigit(character) || character == '_';
}

/// <summary>
/// A request body with print options, all optional: <c>{"options":{"pages":"","copies":1,"two_sided":false}}</c>.
/// </summary>
internal class OptionsBody : IValidatableObject
{
    public Values? Options { get; init; }

    public PrintOptionsChange ToChange() =>
        new(
            Options?.Pages is { } pages ? PageRanges.Parse(pages)!.Text : null,
            (int?)Options?.Copies,
            Options?.TwoSided is { } flag ? ParseBoolean(flag) : null
        );

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (Options?.Pages is { } pages && PageRanges.Parse(pages) is null)
        {
            yield return new("Value error, Pages must be formated as 2-5,7, numbers from 1", ["options", "pages"]);
        }

        var max = validationContext.GetRequiredService<IOptions<PrintingOptions>>().Value.MaxPageCount;
        if (Options?.Copies is { } copies && (copies < 1 || copies > max || copies != decimal.Truncate(copies)))
        {
            yield return new($"Input should be a whole number from 1 to {max}", ["options", "copies"]);
        }

        if (Options?.TwoSided is { ValueKind: not JsonValueKind.Null } flag && ParseBoolean(flag) is null)
        {
            yield return new("Input should be a valid boolean", ["options", "two_sided"]);
        }
    }

    private static bool? ParseBoolean(JsonElement value) =>
        value.ToString() switch
        {
            "1" => true,
            "0" => false,
            var text => bool.TryParse(text, out var flag) ? flag : null,
        };

    /// <summary>The print options as sent, before validation.</summary>
    /// <param name="Copies">A decimal, because print-api also accepts 2.0 and "2".</param>
    internal sealed record Values(string? Pages = null, decimal? Copies = null, JsonElement? TwoSided = null);
}

/// <summary>Example requests and responses of the print-api routes, for the OpenAPI document.</summary>
internal static class PrintExamples
{
    public const string Members =
        """{"users":[{"username":"Ivanov","union_number":"1015000","student_number":null}]}""";
    public const string MembersResponse = """{"status":"ok","count":1}""";
    public const string File =
        """{"surname":"Ivanov","number":"1015000","filename":"a.pdf","options":"""
        + """{"pages":"2-4,6","copies":1,"two_sided":false}}""";
    public const string FileResponse = """{"pin":"KF72M4","options":{"pages":"2-4,6","copies":1,"two_sided":false}}""";
    public const string Options = """{"options":{"copies":2}}""";
    public const string Found =
        """{"filename":"2026-11-02-ZMNF5V.pdf","options":{"pages":"","copies":1,"two_sided":false}}""";
    public const string Print = """{"qr_token":"AB23CD","files":["KF72M4"]}""";
    public const string Terminal = """{"terminal_token":"act_…"}""";
    public const string Me = """{"id":"D3DEfna3FIW6","name":"Hall"}""";
    public const string Done = """{"status":"ok"}""";
}
