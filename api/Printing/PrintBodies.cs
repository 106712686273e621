using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>
/// Reads the bodies of print-api's routes, whose members are in snake case; those that are not known are passed over, as
/// there. What is wrong is told as its framework does: <c>{"detail":[{"loc":[…],"msg":…,"type":…}]}</c> with status 422.
/// </summary>
internal static class PrintBodies
{
    /// <summary>The message for a member that is not there.</summary>
    public const string Missing = "Field required";

    /// <summary>The member of a problem that says what is wrong with a request.</summary>
    public const string FaultsMember = "faults";

    private static readonly JsonSerializerOptions s_options = new(Bodies.Snake)
    {
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
        AllowDuplicateProperties = true,
    };

    private static readonly Problem s_invalid = new(
        "invalid",
        StatusCodes.Status422UnprocessableEntity,
        "The request has values that are not allowed."
    );

    /// <summary>Reads an object and has it check itself.</summary>
    /// <exception cref="ProblemException">It cannot be read, or has values that are not allowed.</exception>
    public static Task<T> ReadAsync<T>(HttpContext http, int maxBytes)
        where T : class => Bodies.ReadAsync(http, maxBytes, body =>
        {
            try
            {
                var text = Bodies.CharsetOf(http).TryRead(body, out var utf8)
                    ? utf8
                    : throw Wrong(new BodyFault(["body"], Charset.Unreadable, "json_invalid"));
                var reader = new Utf8JsonReader(text.Span, new JsonReaderOptions { MaxDepth = s_options.MaxDepth });
                var value = JsonSerializer.Deserialize<T>(ref reader, s_options)
                    ?? throw new JsonException("It is null.", "$", lineNumber: null, bytePositionInLine: null);
                if (reader.Read())
                {
                    throw new JsonException("Something comes after it.");
                }

                var wrong = new List<ValidationResult>();
                return Validator.TryValidateObject(
                    value,
                    new ValidationContext(value, http.RequestServices, items: null),
                    wrong,
                    validateAllProperties: true
                )
                    ? value
                    : throw Wrong(
                        wrong.Select(static result => new BodyFault(
                            ["body", .. result.MemberNames.Select(JsonNamingPolicy.SnakeCaseLower.ConvertName)],
                            result.ErrorMessage!,
                            result.ErrorMessage == Missing ? "missing" : "value_error"
                        ))
                    );
            }
            catch (JsonException failure) when (failure.InnerException is not JsonException && failure.Path is { } path)
            {
                string[] place = ["body", .. path.Split(['$', '.', '[', ']'], StringSplitOptions.RemoveEmptyEntries)];
                throw Wrong(new BodyFault(place, "Input should be of another type", "type_error"));
            }
            catch (Exception failure) when (failure is JsonException or InvalidOperationException)
            {
                // no JSON, or a text with half a surrogate pair
                throw Wrong(new BodyFault(["body"], "JSON decode error", "json_invalid"));
            }
        });

    public static ProblemException Wrong(params IEnumerable<BodyFault> faults) =>
        new(
            s_invalid,
            detail: null,
            (
                FaultsMember,
                faults
                    .Select(static fault => new
                    {
                        Loc = fault.Loc.Select(StepOf),
                        fault.Msg,
                        fault.Type,
                    })
                    .ToList()
            )
        );

    private static object StepOf(string step) =>
        int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : step;
}

/// <summary>What is wrong with a request.</summary>
/// <param name="Loc">Where: <c>body</c> or <c>query</c>, then the members and places that lead there.</param>
internal sealed record BodyFault(IReadOnlyList<string> Loc, string Msg, string Type);

/// <summary>A file to come: <c>{"surname","number","filename","source"?,"options":{…}}</c>.</summary>
internal sealed class FileBody : OptionsBody
{
    private const int MaxName = 255;
    private const int MaxSource = 64;
    private const int MaxExtension = 16;
    private const string UnknownSource = "unknown";

    public string? Surname { get; init; }

    public string? Number { get; init; }

    [Required(AllowEmptyStrings = true, ErrorMessage = PrintBodies.Missing)]
    public string? Filename
    {
        get;
        init => field = value is null ? null : Clean(value, MaxName);
    }

    [AllowNull]
    public string Source
    {
        get;
        init => field = Clean(value ?? UnknownSource, MaxSource);
    } = UnknownSource;

    /// <summary>
    /// The first letters, digits and underscores after a name's last dot; null when there are none. A name on disk has only plain
    /// letters: for others it is <c>pdf</c>.
    /// </summary>
    public static string? ExtensionOf(string name)
    {
        var word = string.Concat(
            name[(name.LastIndexOf('.') + 1)..].SkipWhile(character => !IsWord(character)).TakeWhile(IsWord)
        );
        return word.Length == 0 ? null
            : word.Length <= MaxExtension
            && word.All(character => char.IsAsciiLetterOrDigit(character) || character == '_')
                ? word
            : "pdf";
    }

    /// <summary>As somebody may see it: without what moves the cursor, and not too long. The end of a name tells its type, so the beginning goes.</summary>
    public static string Clean(string text, int max)
    {
        var kept = string.Concat(text.Where(character => !char.IsControl(character)));
        var start = Math.Max(0, kept.Length - max);
        return kept[(start > 0 && char.IsLowSurrogate(kept[start]) ? start + 1 : start)..];
    }

    private static bool IsWord(char character) => char.IsLetterOrDigit(character) || character == '_';
}

/// <summary>Options as they stand in bodies, each of which may be missing: <c>{"options":{"pages":"","copies":1,"two_sided":false}}</c>.</summary>
internal class OptionsBody : IValidatableObject
{
    public Values? Options { get; init; }

    public PrintOptionsChange ToChange() =>
        new(
            Options?.Pages is { } pages ? PageRanges.Parse(pages)!.Text : null,
            (int?)Options?.Copies,
            Options?.TwoSided is { } flag ? FlagOf(flag) : null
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

        if (Options?.TwoSided is { ValueKind: not JsonValueKind.Null } flag && FlagOf(flag) is null)
        {
            yield return new("Input should be a valid boolean", ["options", "two_sided"]);
        }
    }

    private static bool? FlagOf(JsonElement value) =>
        value.ToString() switch
        {
            "1" => true,
            "0" => false,
            var text => bool.TryParse(text, out var flag) ? flag : null,
        };

    /// <param name="Copies">2.0 and "2" are numbers to print-api as well.</param>
    internal sealed record Values(string? Pages = null, decimal? Copies = null, JsonElement? TwoSided = null);
}

/// <summary>What print-api's routes are sent and answer, for the document.</summary>
internal static class PrintExamples
{
    public const string Members =
        """{"users":[{"username":"Ivanov","union_number":"1015000","student_number":null}]}""";
    public const string MembersAnswer = """{"status":"ok","count":1}""";
    public const string File =
        """{"surname":"Ivanov","number":"1015000","filename":"a.pdf","options":{"pages":"2-4,6","copies":1,"two_sided":false}}""";
    public const string FileAnswer = """{"pin":"KF72M4","options":{"pages":"2-4,6","copies":1,"two_sided":false}}""";
    public const string Options = """{"options":{"copies":2}}""";
    public const string Found =
        """{"filename":"2026-11-02-ZMNF5V.pdf","options":{"pages":"","copies":1,"two_sided":false}}""";
    public const string Print = """{"qr_token":"AB23CD","files":["KF72M4"]}""";
    public const string Terminal = """{"terminal_token":"act_…"}""";
    public const string Me = """{"id":"D3DEfna3FIW6","name":"Hall"}""";
    public const string Done = """{"status":"ok"}""";
}
