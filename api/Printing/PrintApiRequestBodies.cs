using System.Text.Json.Serialization;
using System.Text.Unicode;

namespace Actors.Api.Printing;

/// <summary>
/// Reads the snake_case JSON bodies of the print-api routes. Unknown properties are ignored. Validation errors have
/// status 422 and the body <c>{"detail":[{"loc":[…],"msg":…,"type":…}]}</c>.
/// </summary>
internal static class PrintApiRequestBodies
{
    /// <summary>The validation message for a missing property.</summary>
    public const string MissingFieldMessage = "Field required";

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
        Translatable("The request contains invalid values.")
    );

    /// <summary>Deserializes and validates the request body.</summary>
    /// <exception cref="ProblemException">The body is malformed or contains invalid values.</exception>
    public static Task<T> ReadAsync<T>(HttpContext http, int maxBytes)
        where T : class => RequestBodies.ReadAsync(http, maxBytes, body =>
        {
            try
            {
                var utf8 = RequestBodies.ReadJson(http, body);
                if (!Utf8.IsValid(utf8.Span))
                {
                    throw CreateValidationException(
                        new PrintValidationError(["body"], RequestBodies.WrongCharsetMessage.English, "json_invalid")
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
                            result.ErrorMessage == MissingFieldMessage ? "missing" : "value_error"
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
                // The body is not valid JSON. InvalidOperationException means that a string in it is not valid UTF-16.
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
