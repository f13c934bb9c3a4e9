package kvstore.course.learn;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Treats the imports of a normalized Java source as a set, because editors reorder, combine and remove them. */
final class Imports {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import ((?:static )?[\\w.]+\\.)(\\w+|\\*);");
    private static final Pattern BLOCK = Pattern.compile("(?md)^(?:import .*;.*\n+)++");
    private static final Pattern PACKAGE = Pattern.compile("(?md)^package .*;.*\n+");
    private static final Pattern NOT_CODE =
            Pattern.compile("(?md)^import .*|'\\\\?\"'|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|//.*|(?s:/\\*.*?\\*/)");

    private Imports() {}

    /**
     * Like {@link LineMerge#of}, but imports never conflict, and the result has those that its code needs.
     *
     * @param reference the newer version without any of the student's solutions
     */
    static String merge(String base, String own, String newer, String reference) {
        String block = block(own);
        if (block.equals(block(base))) {
            block = block(newer);
        }
        for (MatchResult old : of(base)) {
            if (!newer.contains(old.group())) {
                block = block.replace(old.group() + "\n", "");
            }
        }
        String merged = addMissing(
                withBlock(LineMerge.of(withoutBlock(base), withoutBlock(own), withoutBlock(newer)), block), newer);
        // If the newer code uses a name without importing it, the class has moved into this package.
        String complete = add(
                merged,
                of(own).stream().filter(each -> !uses(reference, each.group(2))).toList());
        return remove(complete, each -> !own.contains(each.group()) && isRevealing(each, complete, reference));
    }

    /** Returns {@code source} with those imports of {@code donor} that it needs and lacks, if possible in its order. */
    static String addMissing(String source, String donor) {
        String result = add(source, of(donor));
        List<String> needed = lines(block(result));
        if (result.equals(source) || !lines(block(donor)).containsAll(needed)) {
            return result;
        }
        return remove(withBlock(withoutBlock(result), block(donor)), each -> !needed.contains(each.group()));
    }

    /** Removes the imports that only the solutions of {@code reference} use, and that would give them away. */
    static String withoutRevealing(String stubbed, String reference) {
        return remove(stubbed, each -> isRevealing(each, stubbed, reference));
    }

    private static boolean isRevealing(MatchResult declaration, String source, String reference) {
        String name = declaration.group(2);
        return uses(reference, name)
                && !uses(source, name)
                && !Pattern.compile("@(link|linkplain|throws|see)[\\s*]+" + name + "\\b")
                        .matcher(source)
                        .find();
    }

    private static String remove(String source, Predicate<MatchResult> isUnwanted) {
        String block = block(source);
        for (MatchResult declaration : of(source)) {
            if (!isWildcard(declaration) && isUnwanted.test(declaration)) {
                block = block.replace(declaration.group() + "\n", "");
            }
        }
        return block.equals(block(source))
                ? source
                : withBlock(withoutBlock(source), block.isBlank() ? "" : block.strip() + "\n\n");
    }

    /** Returns whether {@code own} differs from {@code base} at most in that it has fewer or reordered imports. */
    static boolean addsNothing(String base, String own) {
        return withoutBlock(base).equals(withoutBlock(own))
                && lines(block(base)).containsAll(lines(block(own)));
    }

    /** Returns the line of a source that imports a simple name. */
    static Optional<String> declarationOf(String name, String source) {
        return of(source).stream()
                .filter(each -> each.group(2).equals(name))
                .map(MatchResult::group)
                .findFirst();
    }

    private static List<String> lines(String block) {
        return block.lines().filter(line -> !line.isEmpty()).sorted().toList();
    }

    private static String add(String source, List<MatchResult> candidates) {
        String result = source;
        for (MatchResult candidate : candidates) {
            List<MatchResult> present = of(result);
            if (present.stream().noneMatch(each -> covers(each, candidate))
                    && (isWildcard(candidate) || uses(source, candidate.group(2)))) {
                result = present.isEmpty()
                        ? withBlock(result, candidate.group() + "\n\n")
                        : insert(result, result.indexOf('\n', present.getLast().end()) + 1, candidate.group() + "\n");
            }
        }
        return result;
    }

    private static boolean covers(MatchResult present, MatchResult wanted) {
        return isWildcard(present)
                ? present.group(1).equals(wanted.group(1))
                : present.group(2).equals(wanted.group(2));
    }

    private static boolean isWildcard(MatchResult declaration) {
        return declaration.group(2).equals("*");
    }

    private static boolean uses(String source, String name) {
        return Pattern.compile("(?<![\\w.])" + Pattern.quote(name) + "\\b")
                .matcher(NOT_CODE.matcher(source).replaceAll(" "))
                .find();
    }

    private static List<MatchResult> of(String source) {
        return IMPORT.matcher(source).results().toList();
    }

    private static String block(String source) {
        Matcher block = BLOCK.matcher(source);
        return block.find() ? block.group() : "";
    }

    private static String withoutBlock(String source) {
        return BLOCK.matcher(source).replaceFirst("");
    }

    private static String withBlock(String source, String block) {
        Matcher declaration = PACKAGE.matcher(source);
        return insert(source, declaration.find() ? declaration.end() : 0, block);
    }

    private static String insert(String source, int offset, String text) {
        return source.substring(0, offset) + text + source.substring(offset);
    }
}
