namespace Actors.Api.Problems;

/// <summary>
/// Thrown to reject an operation. The caller receives it as an HTTP error response, a hub error or a message in the
/// console.
/// </summary>
/// <param name="detail">What is wrong and how to fix it; null if the problem's title is enough.</param>
/// <param name="members">Extension members to add to the problem details.</param>
public sealed class ProblemException(
    Problem problem,
    LocalizableText? detail = null,
    params (string Name, object? Value)[] members
) : Exception((detail ?? problem.Title).ToString())
{
    /// <summary>The field name for an error that concerns the body as a whole, such as an unreadable file.</summary>
    public const string WholeBody = "$";

    /// <summary>Creates a validation problem.</summary>
    /// <param name="errors">The error messages by field name.</param>
    public ProblemException(Dictionary<string, LocalizableText[]> errors)
        : this(Problem.Invalid, errors.Values.First()[0], ("errors", errors)) { }

    public Problem Problem { get; } = problem;

    public LocalizableText? Detail { get; } = detail;

    /// <summary>The most specific message: the detail, or else the title.</summary>
    public LocalizableText Text => Detail ?? Problem.Title;

    public IReadOnlyList<(string Name, object? Value)> ExtensionMembers { get; } = members;

    /// <summary>The value of the Retry-After header, or null.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The outage that this problem describes, so that it is still logged. Null for a rejection.</summary>
    public Exception? Cause { get; init; }

    /// <summary>Whether the rejection is already in the audit log, so that it is not recorded again.</summary>
    public bool IsAudited { get; set; }

    /// <summary>Creates a 400 response that names the wrong field in <c>errors</c>.</summary>
    /// <param name="field">
    /// The name of a parameter or header, a path in the body such as <c>windows[0].end</c>, or <see cref="WholeBody"/>.
    /// </param>
    /// <param name="problem">The problem type. The default is <see cref="Problem.Invalid"/>.</param>
    public static ProblemException ForField(string field, LocalizableText error, Problem? problem = null) =>
        new(
            problem ?? Problem.Invalid,
            error,
            ("errors", new Dictionary<string, LocalizableText[]> { [field] = [error] })
        );

    /// <summary>
    /// Validates the top-level properties of a request body, and throws if one is invalid. Use it for objects that
    /// ASP.NET Core does not validate because they are not endpoint parameters.
    /// </summary>
    public static void ThrowIfInvalid(object body)
    {
        var results = new List<ValidationResult>();
        if (!Validator.TryValidateObject(body, new ValidationContext(body), results, validateAllProperties: true))
        {
            throw new ProblemException(
                results
                    .GroupBy(
                        result => JsonNamingPolicy.CamelCase.ConvertName(result.MemberNames.FirstOrDefault(WholeBody)),
                        ValidationMessages.GetText
                    )
                    .ToDictionary(errors => errors.Key, errors => errors.ToArray())
            );
        }
    }
}
