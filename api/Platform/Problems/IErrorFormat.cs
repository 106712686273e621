using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>Endpoint metadata: the route uses the error format of a foreign protocol.</summary>
public interface IErrorFormat
{
    ErrorSchema Schema { get; }

    /// <summary>Writes the error body. The status code is already set.</summary>
    /// <param name="problem">The error in English, because existing clients may compare its wording.</param>
    /// <param name="text">
    /// The error message before translation: the problem's detail, or its title if it has no detail.
    /// </param>
    ValueTask WriteAsync(HttpContext context, ProblemDetails problem, LocalizableText text);
}
