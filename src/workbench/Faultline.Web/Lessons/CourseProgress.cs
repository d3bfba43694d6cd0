using Faultline.Workbench.Labs;
using Microsoft.AspNetCore.Http;

namespace Faultline.Web.Lessons;

/// <summary>What a student has done.</summary>
/// <param name="Done">The <see cref="Lesson.Id"/> of each lesson and subject whose steps are done.</param>
/// <param name="Points">The points of each lab that has been graded, by its name.</param>
internal sealed record CourseProgress(IReadOnlyList<string> Done, IReadOnlyDictionary<string, int> Points)
{
    /// <summary><c>lesson.js</c> writes it. Unlike local storage, a cookie outlasts a change of the port.</summary>
    private const string Cookie = "faultline-lessons";

    public static CourseProgress Of(HttpContext context) =>
        new(context.Request.Cookies[Cookie]?.Split('.') ?? [], LabProgress.Find(Environment.CurrentDirectory));

    public bool IsDone(Lesson lesson) => Done.Contains(lesson.Id);
}
