using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>Endpoint metadata: the route uses a legacy error format, for compatibility with its clients.</summary>
internal interface IErrorFormat
{
    /// <summary>Writes the error body. The status code is already set.</summary>
    ValueTask WriteAsync(HttpContext context, ProblemDetails problem);
}
