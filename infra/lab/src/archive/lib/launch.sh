# shellcheck shell=bash
# What ./countersign in a checkout and bin/countersign in the archive have in common.

say() { printf 'countersign: %s\n' "$*" >&2; }
die() { say "$@"; exit 70; }

# Libraries load native code and use sun.misc.Unsafe. Without these options the JVM warns, and Netty avoids Unsafe.
# A class data archive must be created with the same options, which JavaCommandBuilder also gives to child JVMs.
library_access=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)

# Sets java and its version, or names what to install: a JRE, or where the program is built, a JDK.
find_java() { # JRE|JDK
    local properties release
    if [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
        java="$JAVA_HOME/bin/java"
    else
        java=$(command -v java) || die "no Java found: install a $1, 25 or newer, or set JAVA_HOME"
    fi
    # A macOS without Java has a program of this name that only fails.
    properties=$("$java" -XshowSettings:properties -version 2>&1) || true
    release=$(sed -n 's/^ *java\.specification\.version = //p' <<<"$properties")
    version=$(sed -n 's/^ *java\.vm\.version = //p' <<<"$properties")
    [ "${release%%.*}" -ge 25 ] 2>/dev/null ||
        die "needs a $1, 25 or newer, but $java is Java ${release:-of unknown version}"
}

# Sets ready to the option for the JVM's archive of classes that are ready for use, which saves a third of a start's work.
# It fits one program and one Java only, and takes half a minute to make: beside a consortium that stays up, with what
# that leaves of the processors. Without it everything works as well.
use_ready_classes() { # jar classes.gz command
    local folder=${1%/*} archive
    archive=$folder/classes-$version.jsa
    ready=()
    if [ -e "$archive" ]; then
        ready=("-XX:SharedArchiveFile=$archive")
    elif [ "$3" = up ] && [ -r "$2" ] && [ -w "$folder" ] && ! makes_ready_classes "$1"; then
        (make_ready_classes "$1" "$2" "$archive" </dev/null >/dev/null 2>&1 &)
    fi
}

# Whether that goes on already: it takes a minute, and would never end if each start began it anew.
makes_ready_classes() { # jar
    local pid
    for pid in "${1%/*}"/classes.*/pid; do
        [ "$pid" -nt "$1" ] && kill -0 "$(<"$pid")" 2>/dev/null && return
    done
    return 1
}

make_ready_classes() { # jar classes.gz archive
    local work
    rm -rf "${1%/*}"/classes[-.]* # also what was broken off
    work=$(mktemp -d "${1%/*}/classes.XXXXXX")
    bash -c 'echo "$PPID"' >"$work/pid"
    gzip -dc "$2" >"$work/list"
    # A JVM that crashes leaves its traces where it runs.
    (cd "$work" && JAVA_TOOL_OPTIONS='' nice -n 19 "$java" "${library_access[@]}" -XX:TieredStopAtLevel=1 -Xshare:dump \
        -XX:SharedClassListFile=list -XX:SharedArchiveFile=archive -jar "$1") && mv "$work/archive" "$3"
    rm -rf "$work"
}

# Becomes the program. Nothing is known of the commit outside a git repository.
start() { # jar classes.gz commit arguments...
    local jar=$1 classes=$2 commit=$3 command='' word quick
    shift 3
    # Without a locale Java can neither open nor name a file such as Müller.json.
    case "$(locale charmap 2>/dev/null)" in ANSI_X3.4-1968 | US-ASCII) export LC_ALL=C.UTF-8 ;; esac
    # The second compiler takes the processors away from what ends soon, and pays off after a minute. Without it Java
    # keeps so little room for compiled code that a whole consortium fills it, and then compiles nothing any more.
    quick=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC)
    # Where it pays off, it has a third less to do if it copies only short methods into others.
    local busy=(-XX:+UseParallelGC -XX:MaxInlineLevel=6 -XX:FreqInlineSize=80 -XX:InlineSmallCode=500)
    # A heap and room for classes that have to grow are collected as a whole at each step.
    busy+=(-XX:InitialRAMPercentage=5 -XX:MetaspaceSize=256m)
    # Where Linux gives huge pages only to who asks: with small ones, much time goes into finding addresses.
    ! grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled || busy+=(-XX:+UseTransparentHugePages)
    for word in "$@"; do
        case "$word" in
            -*) ;;
            up | load) quick=("${busy[@]}") command=$word && break ;;
            demo) case " $* " in *' --input'[' =']*) quick=("${busy[@]}") ;; esac && break ;;
            run | cluster) quick=() command=$word && break ;;
            *) break ;;
        esac
    done
    case " $* " in *' -h '* | *' --help '*) command='' ;; esac # it ends at once
    [ -z "${JAVA_OPTS:-}" ] || quick=()
    use_ready_classes "$jar" "$classes" "$command"
    # A JVM that is out of memory cannot be trusted with anything any more: it ends, as in the image.
    # shellcheck disable=SC2086 # JAVA_OPTS holds several words
    exec "$java" "${library_access[@]}" ${quick[@]+"${quick[@]}"} ${ready[@]+"${ready[@]}"} \
        -XX:+ExitOnOutOfMemoryError "-Dcountersign.command=$0" "-Dcountersign.commit=$commit" ${JAVA_OPTS:-} -jar "$jar" "$@"
}
