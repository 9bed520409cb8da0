/**
 * Functions whose results are the same on every engine, to the last bit. Math.exp and Math.log are
 * not: the language only asks for an approximation. It defines `+ - * /` exactly, so these functions
 * use nothing else. Their results are part of each run: another last bit would be another run.
 *
 * `exp`, `ln` and `erfc` follow e_exp.c, e_log.c and s_erf.c of FreeBSD's msun, with their constants:
 *
 *   Copyright (C) 1993, 2004 by Sun Microsystems, Inc. All rights reserved.
 *
 *   Developed at SunPro, a Sun Microsystems, Inc. business.
 *   Permission to use, copy, modify, and distribute this
 *   software is freely granted, provided that this notice
 *   is preserved.
 *
 * `gamma` follows gamma.c of the Cephes Mathematical Library, with its constants:
 *
 *   Copyright 1984, 1987, 1989, 1992, 2000 by Stephen L. Moshier
 */

/** ln 2 as a sum. The first part has few bits, so its product with an exponent is exact. */
const LN2_HIGH = 0.6931471803691238;
const LN2_LOW = 1.9082149292705877e-10;

const EXP_1 = 0.16666666666666602;
const EXP_2 = -0.0027777777777015593;
const EXP_3 = 0.00006613756321437934;
const EXP_4 = -0.0000016533902205465252;
const EXP_5 = 4.1381367970572385e-8;

/** e^x = 2^k · e^r, where x = k·ln 2 + r. As r is small, a short polynomial is enough for e^r. */
export function exp(x: number): number {
  if (x > 710) return Number.POSITIVE_INFINITY;
  // Here e^x is less than 2^−1074, the least number above 0.
  if (x < -744.4400719213812) return 0;
  if (Math.abs(x) < 1 / (1 << 28)) return 1 + x;
  const k = Math.trunc(x * Math.LOG2E + (x < 0 ? -0.5 : 0.5));
  const high = x - k * LN2_HIGH;
  const low = k * LN2_LOW;
  const r = high - low;
  const z = r * r;
  const c = r - z * (EXP_1 + z * (EXP_2 + z * (EXP_3 + z * (EXP_4 + z * EXP_5))));
  return timesPowerOfTwo(1 - (low - (r * c) / (2 - c) - high), k);
}

const LN_1 = 0.6666666666666735;
const LN_2 = 0.3999999999940942;
const LN_3 = 0.2857142874366239;
const LN_4 = 0.22222198432149784;
const LN_5 = 0.1818357216161805;
const LN_6 = 0.15313837699209373;
const LN_7 = 0.14798198605116586;

/** ln x = k·ln 2 + ln(1 + f), where x = 2^k · (1 + f), and 1 + f is between √½ and √2. */
export function ln(x: number): number {
  if (!(x > 0)) return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN;
  if (x === Number.POSITIVE_INFINITY) return x;
  const exponent = exponentOf(x);
  const significand = timesPowerOfTwo(x, -exponent);
  const isAboveRoot = significand >= 1.4142112731933594;
  const k = isAboveRoot ? exponent + 1 : exponent;
  const f = (isAboveRoot ? significand / 2 : significand) - 1;
  const high = k * LN2_HIGH;
  const low = k * LN2_LOW;
  if (Math.abs(f) < 1 / (1 << 20)) return high - (f * f * (0.5 - (1 / 3) * f) - low - f);
  const s = f / (2 + f);
  const z = s * s;
  const w = z * z;
  const rest = z * (LN_1 + w * (LN_3 + w * (LN_5 + w * LN_7))) + w * (LN_2 + w * (LN_4 + w * LN_6));
  if (significand < 1.3799991607666016 || significand >= 1.4200000762939453) {
    return high - (s * (f - rest) - low - f);
  }
  // Near √2 and √½, f is at its largest. There another order of the terms has a smaller error.
  const square = 0.5 * f * f;
  return high - (square - (s * (square + rest) + low) - f);
}

/** From 2^−1074 to 2^1023. */
const POWERS_OF_TWO = new Float64Array(1074 + 1024);
POWERS_OF_TWO[0] = Number.MIN_VALUE;
for (let i = 1; i < POWERS_OF_TWO.length; i++) POWERS_OF_TWO[i] = 2 * POWERS_OF_TWO[i - 1];

/** x · 2^k. In two steps, because 2^k alone may be too large or too small for a number. */
function timesPowerOfTwo(x: number, k: number): number {
  const half = k >> 1;
  return x * POWERS_OF_TWO[1074 + half] * POWERS_OF_TWO[1074 + k - half];
}

/** The same eight bytes as a number and as two halves of its bits. */
const double = new Float64Array(1);
const halves = new Uint32Array(double.buffer);
/** The index of the half with the exponent, which depends on the byte order. */
const HIGH = new Uint8Array(new Uint32Array([1]).buffer)[0];

/** The k with 2^k ≤ x < 2^(k + 1). */
function exponentOf(x: number): number {
  // Subnormal numbers, below 2^−1022, have no exponent of their own.
  if (x < 2.2250738585072014e-308) return exponentOf(x * 0x10_0000_0000_0000) - 52;
  double[0] = x;
  return (halves[HIGH] >>> 20) - 1023;
}

/** Two polynomials. The coefficients begin with the constant. */
type Quotient = readonly [over: readonly number[], under: readonly number[]];

function quotient([over, under]: Quotient, x: number): number {
  return polynomial(over, x) / polynomial(under, x);
}

function polynomial(coefficients: readonly number[], x: number): number {
  return coefficients.reduceRight((sum, coefficient) => coefficient + x * sum, 0);
}

const ERFC_TO_0_84: Quotient = [
  [0.12837916709551256, -0.3250421072470015, -0.02848174957559851, -0.005770270296489442, -0.000023763016656650163],
  [1, 0.39791722395915535, 0.0650222499887673, 0.005081306281875766, 0.00013249473800432164, -0.000003960228278775368],
];
const ERFC_TO_1_25: Quotient = [
  [
    -0.0023621185607526594, 0.41485611868374833, -0.3722078760357013, 0.31834661990116175, -0.11089469428239668,
    0.035478304325618236, -0.002166375594868791,
  ],
  [
    1, 0.10642088040084423, 0.540397917702171, 0.07182865441419627, 0.12617121980876164, 0.01363708391202905,
    0.011984499846799107,
  ],
];
const ERFC_TO_2_86: Quotient = [
  [
    -0.009864944034847148, -0.6938585727071818, -10.558626225323291, -62.375332450326006, -162.39666946257347,
    -184.60509290671104, -81.2874355063066, -9.814329344169145,
  ],
  [
    1, 19.651271667439257, 137.65775414351904, 434.56587747522923, 645.3872717332679, 429.00814002756783,
    108.63500554177944, 6.570249770319282, -0.0604244152148581,
  ],
];
const ERFC_ABOVE: Quotient = [
  [
    -0.0098649429247001, -0.799283237680523, -17.757954917754752, -160.63638485582192, -637.5664433683896,
    -1025.0951316110772, -483.5191916086514,
  ],
  [
    1, 30.33806074348246, 325.7925129965739, 1536.729586084437, 3199.8582195085955, 2553.0504064331644,
    474.52854120695537, -22.44095244658582,
  ],
];

/**
 * The complementary error function: 2/√π times the integral of e^(−t²) from x to infinity. Each
 * range of |x| has its own quotient of polynomials.
 */
export function erfc(x: number): number {
  const size = Math.abs(x);
  if (size < 0.84375) {
    const rest = x * quotient(ERFC_TO_0_84, x * x);
    return x < 0.25 ? 1 - (x + rest) : 0.5 - (rest + (x - 0.5));
  }
  if (size < 1.25) {
    const erf1 = 0.8450629115104675;
    const rest = quotient(ERFC_TO_1_25, size - 1);
    return x < 0 ? 1 + erf1 + rest : 1 - erf1 - rest;
  }
  if (size > 28) return x < 0 ? 2 : 0;
  // e^(−x²) in two factors. `rough` has few bits, so its square is exact.
  double[0] = size;
  halves[1 - HIGH] = 0;
  const rough = double[0];
  const rest = quotient(size < 2.857142857142857 ? ERFC_TO_2_86 : ERFC_ABOVE, 1 / (size * size));
  const tail = (exp(-rough * rough - 0.5625) * exp((rough - size) * (rough + size) + rest)) / size;
  return x < 0 ? 2 - tail : tail;
}

const GAMMA_FROM_2_TO_3: Quotient = [
  [
    1, 0.4942148268014971, 0.20744822764843598, 0.04763678004571372, 0.010421379756176158, 0.0011913514700658638,
    0.00016011952247675185,
  ],
  [
    1, 0.0714304917030273, -0.23459179571824335, 0.035823639860549865, 0.011813978522206043, -0.004456419138517973,
    0.0005396055804933034, -0.000023158187332412014,
  ],
];

/**
 * The gamma function, for x ≥ 1. Γ(x + 1) = x·Γ(x) leads to an argument from 2 to 3. Cephes has
 * Stirling's formula for x above 33. This has not, because no run lasts Γ(33) microseconds.
 */
export function gamma(x: number): number {
  if (x > 171.61447887182297) return Number.POSITIVE_INFINITY;
  let rest = x;
  let product = 1;
  while (rest >= 3) {
    rest -= 1;
    product *= rest;
  }
  if (rest < 2) {
    product /= rest;
    rest += 1;
  }
  return product * quotient(GAMMA_FROM_2_TO_3, rest - 2);
}

/**
 * The t for which 95 % of Student's distribution lie between −t and t. Newton's method finds it. The
 * share between them is 2t · density · series, an incomplete beta function as a hypergeometric series
 * (https://dlmf.nist.gov/8.17#ii).
 */
export function studentT95(degrees: number): number {
  // tan(0.475π). The series would need thousands of terms.
  if (degrees === 1) return 12.706204736174705;
  // Γ((n + 1)/2) / Γ(n/2). The product of two successive ones is n/2.
  let ratio = 1 / Math.sqrt(Math.PI);
  for (let n = 1; n < degrees; n++) ratio = n / 2 / ratio;
  const densityAt0 = ratio / Math.sqrt(Math.PI * degrees);
  // Below every result, so that Newton's method never overshoots.
  let t = 1.95;
  for (let steps = 0; steps < 100; steps++) {
    const square = (t * t) / degrees;
    const sum = 1 + square;
    // ln(1 + square), without the error that `sum` has when `square` is small.
    const log = (ln(sum) * square) / (sum - 1);
    const density = densityAt0 * exp((-(degrees + 1) / 2) * log);
    const step = 0.95 / (2 * density) - t * series(degrees, square / sum);
    t += step;
    if (Math.abs(step) <= 1e-8) return t;
  }
  throw new RangeError(`Student's distribution has no quantile for ${degrees} degrees of freedom`);
}

/** 1 + x·(n + 1)/3 + x²·(n + 1)(n + 3)/(3·5) + …, until a term changes nothing. */
function series(degrees: number, x: number): number {
  let sum = 0;
  let term = 1;
  for (let i = 3; sum + term > sum; i += 2) {
    sum += term;
    term *= (x * (degrees + i - 2)) / i;
  }
  return sum;
}
